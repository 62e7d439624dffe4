// eslint-disable-next-line @backstage/no-relative-monorepo-imports -- The plugin doesn't publish its examples.
import { allCronWorkflows } from '../../plugins/agent-workloads/dev/cronWorkflows';

const items = allCronWorkflows();
const incomplete = [
  {
    cluster: 'embedded',
    namespace: 'billing',
    message: "The backend isn't allowed to read CronWorkflows",
  },
];

export const CRON_WORKFLOW_PAGES = [
  {
    name: 'cron-workflows',
    path: '/agent-workloads/schedules',
    answer: {
      path: '/cron-workflows*',
      json: { items, total: items.length, problemCount: 1, incomplete },
    },
    says: '1 CronWorkflow can’t start runs.',
  },
  {
    name: 'cron-workflow',
    path: '/agent-workloads/cron-workflows/embedded/team-platform/hourly-sales-report',
    says: 'Argo starts no runs until it’s resumed.',
  },
];
