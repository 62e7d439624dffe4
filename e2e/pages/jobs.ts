import type { JobTimeList } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Page } from '@playwright/test';
// eslint-disable-next-line @backstage/no-relative-monorepo-imports -- The plugin doesn't publish its examples.
import * as backfills from '../../plugins/agent-workloads/dev/backfills';
// eslint-disable-next-line @backstage/no-relative-monorepo-imports -- The plugin doesn't publish its examples.
import * as examples from '../../plugins/agent-workloads/dev/jobs';

const nightly = examples.aNightlyJob();
const jobs = [
  ...examples.allJobs(),
  nightly,
  examples.aNightlyJob({
    name: 'load-orders',
    schedules: ['5,35 6-18 1-7,15-21 1-6,9-12 1-5'],
    missingCount: undefined,
    message: 'Its last run succeeded, although load failed',
  }),
];
const crons = [...examples.allCronWorkflows(), examples.aNightlyCronWorkflow()];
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
  const cron = crons.find(each => each.name === name);
  const runs = examples
    .listSlowingRuns(name, 1000, job?.kind)
    .filter(run => !state || run.state === state);
  return [
    { path: `/jobs/*/*/*/${name}`, json: { ...job } },
    { path: `/jobs/*/*/*/${name}/times*`, json: { items: [] } },
    { path: `/cron-workflows/*/*/${name}`, json: { ...cron } },
    { path: `/cron-workflows/*/*/${name}/backfills`, json: { items: [] } },
    {
      path: `/cron-workflows/*/*/${name}/run-preview`,
      json: backfills.RISKY_PREVIEW,
    },
    {
      path: '/workloads*archived=true*',
      json: { items: runs.slice(0, 20), total: runs.length, nextCursor: '20' },
    },
  ];
}

/** The runs of these times, newest first. */
function toRuns({ items }: JobTimeList) {
  const [failed, completed] = examples.listSlowingRuns(nightly.name, 2);
  return items
    .filter(({ run }) => run)
    .map(({ time, state, run }) => ({
      ...(state === 'Failed' ? failed : completed),
      name: run,
      uid: run,
      scheduledTime: time,
      timeZone: nightly.timeZone,
      createdAt: time,
      beganAt: time,
      startedAt: time,
      finishedAt: new Date(Date.parse(time) + 720_000).toISOString(),
    }))
    .reverse();
}

/** The page of nightly-etl with these times. Later answers replace earlier ones. */
const withTimes = (
  times: JobTimeList,
  change: Partial<typeof nightly> = {},
) => ({
  path: '/agent-workloads/cron-workflows/embedded/infra/nightly-etl',
  answer: [
    ...answersFor(nightly.name),
    { path: '/jobs/*/*/*/nightly-etl', json: { ...nightly, ...change } },
    { path: '/jobs/*/*/*/nightly-etl/times*', json: times },
    {
      path: '/cron-workflows/*/*/nightly-etl',
      json: {
        ...examples.aNightlyCronWorkflow(),
        refusals: { run: change.refusals?.run },
      },
    },
    {
      path: '/workloads*archived=true*',
      json: { items: toRuns(times).slice(0, 20), total: toRuns(times).length },
    },
  ],
});
const NO_OPERATOR = 'Only group:default/platform may repair its jobs';
const THREE_MISSING = withTimes({
  items: examples.listTimes(30, 24, examples.THREE_MISSING),
});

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
  { name: 'job-missing-days', ...THREE_MISSING, says: '3 days are missing' },
  {
    name: 'job-dismiss',
    ...THREE_MISSING,
    act: (page: Page) => page.getByRole('button', { name: 'Dismiss' }).click(),
    part: 'dialog' as const,
    says: 'Select all',
  },
  {
    name: 'job-hourly',
    ...withTimes(
      {
        items: examples.listTimes(720, 1, {
          0: 'Running',
          70: 'Failed',
          71: 'Stopped',
          72: 'Missed',
          73: 'Dismissed',
          74: 'NoRun',
          ...Object.fromEntries(
            [300, 301, 302, 303, 304].map(age => [age, 'Missed']),
          ),
        }),
      },
      { schedules: ['0 * * * *'], isDaily: false, missingCount: 8 },
    ),
    says: '8 times are missing',
  },
  {
    name: 'job-weekly',
    ...withTimes(
      { items: examples.listTimes(4, 168, { 1: 'Failed' }) },
      {
        schedules: ['0 2 * * 4'],
        missingCount: 1,
        refusals: { run: NO_OPERATOR, dismiss: NO_OPERATOR },
      },
    ),
    says: '1 day is missing',
  },
  {
    name: 'job-frequent',
    ...withTimes(
      {
        items: [],
        problem: 'It runs every few minutes, so it keeps no results by time',
      },
      { schedules: ['*/5 * * * *'], isDaily: false, missingCount: undefined },
    ),
    says: 'keeps no results by time',
  },
  {
    name: 'job-cannot-start',
    path: '/agent-workloads/cron-workflows/embedded/infra/backup',
    answer: answersFor('backup'),
    says: 'None, until the job can start runs again.',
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
    name: 'job-backfill-dialog',
    ...withTimes({
      items: backfills.listNights(Array<'Missed'>(100).fill('Missed')),
    }),
    act: (page: Page) => page.getByRole('button', { name: 'Run now' }).click(),
    part: 'dialog' as const,
    says: '100 of 100 selected',
  },
  {
    name: 'job-backfill',
    path: THREE_MISSING.path,
    answer: [
      ...THREE_MISSING.answer,
      {
        path: '/cron-workflows/*/*/*/backfills',
        json: { items: [backfills.aBackfill()] },
      },
    ],
    says: 'Backfill in progress',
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
