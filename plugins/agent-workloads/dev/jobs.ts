import type {
  CronWorkflowView,
  JobTime,
  JobView,
  ScheduleView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { anOutsideRun } from './outsideRun';
import { NEEDS_APPROVAL } from './repairs';

const HOUR_MS = 3_600_000;
const inHours = (hours: number) =>
  new Date((Math.floor(Date.now() / HOUR_MS) + hours) * HOUR_MS).toISOString();

/** What the API says about a CronWorkflow. The browser's tests of all pages use it too. */
const aCronWorkflow = (
  name: string,
  change: Partial<CronWorkflowView> = {},
  last: 'Completed' | 'Failed' = 'Completed',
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
  lastRuns: ([last, 'Completed', 'Completed'] as const).map((state, age) => ({
    name: `${name}-${age}`,
    uid: `${name}-${age}`,
    state,
    createdAt: inHours(-age),
    beganAt: inHours(-age),
  })),
  parameters: [
    { name: 'database', value: 'orders' },
    { name: 'token', value: '***' },
  ],
  ...change,
});

export const hasProblem = ({ state }: JobView): boolean =>
  ['CannotStart', 'Overdue', 'Stuck', 'Failing'].includes(state);

/** The job of a CronWorkflow, if its runs succeed. */
export function toCronJob(cron: CronWorkflowView): JobView {
  const { state, problem, parameters: _, ...shared } = cron;
  const job = { ...shared, kind: 'CronWorkflow' as const };
  if (state !== 'Active') return { ...job, state };
  if (problem) return { ...job, state: 'CannotStart', message: problem };
  return { ...job, state: cron.lastRuns.length > 0 ? 'Healthy' : 'NoResult' };
}

/** The job of a schedule that has no result yet. */
export function toScheduleJob(schedule: ScheduleView): JobView {
  const { cluster, namespace, name, owner, pipeline, timing } = schedule;
  return {
    cluster,
    namespace,
    name,
    owner,
    pipeline,
    kind: 'Schedule',
    title: schedule.objective,
    state: timing.suspend ? 'Suspended' : 'NoResult',
    schedules: [timing.schedule],
    timeZone: timing.timeZone,
    nextRuns: schedule.nextRuns,
    running: schedule.running,
    lastRuns: [],
  };
}

/** What only the outcome of their runs tells about some of `allCronWorkflows`. */
const OUTCOMES: Record<string, Partial<JobView>> = {
  invoices: {
    state: 'Overdue',
    message: 'Argo has started no run for its last 3 scheduled times',
  },
  sync: {
    state: 'Stuck',
    message:
      'A run has been going for 3 hours. Its last 30 successful runs took at most 12 minutes',
    run: 'sync-0',
  },
  export: {
    state: 'Failing',
    message: 'Its last run failed: out of memory',
    run: 'export-0',
  },
  heartbeat: {
    state: 'NotChecked',
    message: "Its runs aren't recorded, because excludedRuns matches it",
  },
};

export const allCronWorkflows = (): CronWorkflowView[] => [
  aCronWorkflow('backup', {
    problem: "The WorkflowTemplate backup doesn't exist",
  }),
  aCronWorkflow('invoices', {
    refusals: { run: NEEDS_APPROVAL },
    instanceID: 'batch',
  }),
  aCronWorkflow('sync', { running: 18 }),
  aCronWorkflow(
    'export',
    {
      schedules: ['0 * * * *', '30 6 * * 1'],
      timeZone: undefined,
      isConditional: true,
      refusals: {},
    },
    'Failed',
  ),
  aCronWorkflow('cleanup', { running: 1 }),
  aCronWorkflow('heartbeat', {
    schedules: ['@every 90s'],
    nextRuns: undefined,
    isExcluded: true,
  }),
  aCronWorkflow('migration', { state: 'Stopped', nextRuns: [] }),
  aCronWorkflow('reindex', { state: 'Suspended', nextRuns: [], lastRuns: [] }),
  aCronWorkflow('tax-report', { schedules: ['0 6 1 * *'], lastRuns: [] }),
];

/** A template whose runs start by events. */
export const aTemplateJob = (name = 'resize-images'): JobView => ({
  cluster: 'embedded',
  namespace: 'infra',
  kind: 'Template',
  name,
  owner: 'group:default/platform',
  pipeline: { name, kind: 'WorkflowTemplate' },
  state: 'Failing',
  message: 'Its last run failed: out of memory',
  run: `${name}-0`,
  missingCount: 2,
  unrepairedRuns: [0, 7].map(age => ({
    name: `${name}-${age}`,
    finishedAt: inHours(-age),
  })),
  schedules: [],
  running: 0,
  lastRuns: [],
});

export const aNightlyCronWorkflow = (): CronWorkflowView =>
  aCronWorkflow('nightly-etl', {
    schedules: ['0 2 * * *'],
    nextRuns: listTimes(5, 24, {}, Date.now() + 120 * HOUR_MS).map(
      ({ time }) => time,
    ),
    createdAt: inHours(-2000),
    refusals: {},
  });

/** A daily job whose last run succeeded. `THREE_MISSING` has its missing days. */
export const aNightlyJob = (change: Partial<JobView> = {}): JobView => ({
  ...toCronJob(aNightlyCronWorkflow()),
  isDaily: true,
  missingCount: 3,
  ...change,
});

/** The states of scheduled times, by how many times have followed. */
export const THREE_MISSING = {
  3: 'Failed',
  4: 'Failed',
  12: 'Missed',
} as const;

/** The times of nightly-etl, oldest first and `hours` apart, counted from 01:00 UTC. They succeeded unless `states` has them. */
export function listTimes(
  length: number,
  hours: number,
  states: Record<number, JobTime['state']> = {},
  now: number = Date.now(),
): JobTime[] {
  const step = hours * HOUR_MS;
  const last = now - ((now - HOUR_MS) % step);
  return Array.from({ length }, (_, index) => {
    const age = length - 1 - index;
    const state = states[age] ?? 'Succeeded';
    const hasRun = state !== 'Missed' && state !== 'NoRun';
    return {
      time: new Date(last - age * step).toISOString(),
      state,
      run: hasRun ? `nightly-etl-${age}` : undefined,
    };
  });
}

/** CronWorkflows in every state, in the order of the API, and a template. */
export const allJobs = (): JobView[] => [
  ...allCronWorkflows().map(cron => ({
    ...toCronJob(cron),
    ...OUTCOMES[cron.name],
  })),
  aTemplateJob(),
];

/** Archived hourly runs, newest first, that have been getting slower. Every seventh failed. */
export function listSlowingRuns(
  job: string,
  length: number,
  kind: JobView['kind'] = 'CronWorkflow',
): WorkloadDetail[] {
  const { workload } = anOutsideRun();
  return Array.from({ length }, (_, age) => {
    const name = `${job}-${age}`;
    const state = age % 7 === 0 ? 'Failed' : 'Completed';
    const startedAt = inHours(-age - 1);
    const ms = Math.max(4, 20 - 2 * age) * 60_000 + (age % 3) * 25_000;
    const trigger =
      kind === 'Template' ? { sensor: 'uploads' } : { cronWorkflow: job };
    return {
      ...workload,
      name,
      uid: name,
      objective: name,
      pipeline: { name: job, kind: 'WorkflowTemplate' },
      external: { workflowName: name, ...trigger },
      phase: state,
      state,
      message: state === 'Failed' ? 'main ran out of memory' : undefined,
      createdAt: startedAt,
      beganAt: startedAt,
      startedAt,
      finishedAt: new Date(Date.parse(startedAt) + ms).toISOString(),
      gates: [],
      gateHistory: [],
      archived: true,
    };
  });
}
