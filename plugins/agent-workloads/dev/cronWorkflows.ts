import type { CronWorkflowView } from '@agent-workloads/backstage-plugin-agent-workloads-common';

const HOUR_MS = 3_600_000;
const inHours = (hours: number) =>
  new Date((Math.floor(Date.now() / HOUR_MS) + hours) * HOUR_MS).toISOString();

/** What the API says about a CronWorkflow. The browser's tests of all pages use it too. */
export const aCronWorkflow = (
  name: string,
  change: Partial<CronWorkflowView> = {},
): CronWorkflowView => ({
  cluster: 'embedded',
  namespace: 'infra',
  name,
  uid: name,
  createdAt: inHours(-100),
  owner: 'group:default/platform',
  pipeline: { name, kind: 'WorkflowTemplate' },
  schedules: ['0 * * * *'],
  timeZone: 'Europe/Berlin',
  concurrencyPolicy: 'Forbid',
  state: 'Active',
  nextRuns: [1, 2, 3, 4, 5].map(inHours),
  running: 0,
  lastRuns: (['Failed', 'Completed', 'Completed'] as const).map(
    (state, age) => ({
      name: `${name}-${age}`,
      uid: `${name}-${age}`,
      state,
      createdAt: inHours(-age),
    }),
  ),
  parameters: [
    { name: 'database', value: 'orders' },
    { name: 'token', value: '***' },
  ],
  ...change,
});

/** CronWorkflows in the states that a list can show. */
export const allCronWorkflows = (): CronWorkflowView[] => [
  aCronWorkflow('backup', {
    problem: "The WorkflowTemplate backup doesn't exist",
  }),
  aCronWorkflow('export', {
    schedules: ['0 * * * *', '30 6 * * 1'],
    timeZone: undefined,
    isConditional: true,
    running: 1,
  }),
  aCronWorkflow('heartbeat', {
    schedules: ['@every 90s'],
    nextRuns: undefined,
    isExcluded: true,
  }),
  aCronWorkflow('migration', { state: 'Stopped', nextRuns: [] }),
  aCronWorkflow('reindex', { state: 'Suspended', nextRuns: [], lastRuns: [] }),
];
