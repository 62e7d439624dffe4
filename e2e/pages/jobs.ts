import type { Page } from '@playwright/test';
// eslint-disable-next-line @backstage/no-relative-monorepo-imports -- The plugin doesn't publish its examples.
import * as examples from '../../plugins/agent-workloads/dev/jobs';

const jobs = examples.allJobs();
const problemCount = jobs.filter(examples.hasProblem).length;
const incomplete = [
  {
    cluster: 'embedded',
    namespace: 'billing',
    message: "The backend isn't allowed to read CronWorkflows",
  },
];

/** The answers for the page of an example job that has 1,000 runs. */
function answersFor(name: string, state?: 'Failed') {
  const job = jobs.find(each => each.name === name);
  const cron = examples.allCronWorkflows().find(each => each.name === name);
  const runs = examples
    .listSlowingRuns(name, 1000, job?.kind)
    .filter(run => !state || run.state === state);
  return [
    { path: `/jobs/*/*/*/${name}`, json: { ...job } },
    { path: `/cron-workflows/*/*/${name}`, json: { ...cron } },
    {
      path: '/workloads*archived=true*',
      json: { items: runs.slice(0, 20), total: runs.length, nextCursor: '20' },
    },
  ];
}

export const JOB_PAGES = [
  {
    name: 'jobs',
    path: '/agent-workloads/schedules',
    answer: {
      path: '/jobs*',
      json: { items: jobs, total: jobs.length, problemCount, incomplete },
    },
    says: '5 jobs have a problem.',
  },
  {
    name: 'job-failing',
    path: '/agent-workloads/cron-workflows/embedded/infra/export',
    answer: answersFor('export'),
    says: '1000 runs',
  },
  {
    name: 'job-run-now',
    path: '/agent-workloads/cron-workflows/embedded/infra/export',
    answer: answersFor('export'),
    act: (page: Page) => page.getByRole('button', { name: 'Run now' }).click(),
    part: 'dialog' as const,
    says: 'current steps and values',
  },
  {
    name: 'job-run-now-refused',
    path: '/agent-workloads/cron-workflows/embedded/infra/invoices',
    answer: answersFor('invoices'),
    says: 'argo submit --from',
  },
  {
    name: 'template-failed-runs',
    path: '/agent-workloads/templates/embedded/infra/resize-images?runs=failed',
    answer: answersFor('resize-images', 'Failed'),
    says: '143 runs',
  },
  {
    name: 'cron-workflow',
    path: '/agent-workloads/cron-workflows/embedded/team-platform/hourly-sales-report',
    says: 'Argo starts no runs until it’s resumed.',
  },
];
