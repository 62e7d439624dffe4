import type { Page } from '@playwright/test';
import { USERS } from '../browser/portal';
import { pick } from '../browser/templates';
import { BATCH } from './batch';
import { INSIGHTS } from './insights';
import { JOB, pathOf, RUNS, SCHEDULES } from './examples';
import { JOB_PAGES } from './jobs';
import { OUTSIDE_RUN_PAGES } from './outsideRuns';

type Answer = { path: string; json: object };

/** One page in one state. */
export interface Shown {
  /** The name of its pictures. */
  name: string;
  user: string;
  /** The path below the portal's address. */
  path: string;
  /** The part to check. Default: the page's own part of the window. */
  part?: 'main' | 'dialog' | 'article';
  /** The page shows this text when it has loaded. */
  says: string | RegExp;
  /** The lists have no entries, as before the first launch. */
  empty?: true;
  /** Replaces the backend's answer for a path of its API. */
  answer?: Answer | Answer[];
  /** Actions of a person before the check. */
  act?(page: Page): Promise<void>;
}

const own = (path = '') => `/agent-workloads${path}`;
const asRita = { user: USERS.requester };
const asAdam = { user: USERS.approver };

const choosePipeline = async (page: Page) => {
  await page.getByRole('textbox', { name: /^Pipeline/ }).click();
  await page.getByRole('option', { name: /Price watch/ }).click();
};

const launchWithoutInput = async (page: Page) => {
  await choosePipeline(page);
  await page.getByRole('button', { name: 'Launch', exact: true }).click();
};

const addComponents = async (page: Page) => {
  await page.getByRole('link', { name: 'Change with an agent' }).click();
  await pick(page, 'System', 'online-shop');
  await page.getByRole('button', { name: 'Add 2' }).click();
};

const POLICY = {
  user: USERS.platform,
  path: own(`/pipelines${pathOf('price-watch')}/policy`),
};

const tryExample = async (page: Page) => {
  await page.getByRole('button', { name: 'Amount limit' }).click();
  await page.getByRole('button', { name: 'Try', exact: true }).click();
};

const openFacts = (page: Page) =>
  page.getByRole('button', { name: 'View facts', exact: true }).click();

const openRuleForm = (page: Page) =>
  page
    .getByRole('button', { name: /^Auto-approve actions like this/ })
    .first()
    .click();

const prepareEmergencyStop = async (page: Page) => {
  await page.getByRole('button', { name: 'Emergency stop' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('One pipeline').check();
  await dialog.getByRole('textbox', { name: 'Pipeline' }).fill('refunds');
  await page
    .getByRole('option', { name: /refunds/i })
    .first()
    .click();
  await dialog.getByLabel('Reason').fill('It refunds some orders twice.');
};

const scheduleOf = (name: string) => own(`/schedules${pathOf(name)}`);

const A_ROW = /^\d+ runs$/;
const ANALYSIS = /^Compare the assortment/;

const MANY_PIPELINES = Array.from({ length: 31 }, (_, index) => ({
  cluster: 'embedded',
  namespace: `team-${index % 8}`,
  name: `invoices-${index}`,
  kind: 'WorkflowTemplate',
  title: `Check the invoices of supplier ${index}`,
  budget: { runUsd: 2, monthUsd: 100 },
  parameters: [],
  gates: [],
  problems: [],
}));

export const PAGES: Shown[] = [
  {
    name: 'schedules-empty',
    ...asRita,
    path: own('/schedules'),
    empty: true,
    says: 'No jobs yet',
  },
  {
    name: 'list-empty',
    ...asRita,
    path: own(),
    empty: true,
    says: 'No runs yet',
  },
  {
    name: 'entity-empty',
    ...asRita,
    path: '/catalog/default/component/visual-analysis/agent-workloads',
    empty: true,
    says: /This entity has no runs/,
  },
  {
    name: 'approvals-empty',
    ...asAdam,
    path: own('/approvals'),
    empty: true,
    says: 'Nothing is waiting for you',
  },
  {
    name: 'approvals',
    ...asAdam,
    path: own('/approvals'),
    says: /^Open to /,
  },
  {
    name: 'approvals-decided',
    ...asAdam,
    path: own('/approvals?view=decided'),
    says: 'Approved',
  },
  {
    name: 'insights',
    ...asRita,
    path: own('/insights'),
    says: 'By pipeline',
  },
  {
    name: 'insights-large',
    ...asRita,
    path: own('/insights'),
    answer: { path: '/insights?*', json: INSIGHTS },
    says: 'By pipeline',
  },
  {
    name: 'insights-empty',
    ...asRita,
    path: own('/insights?weeksAgo=500'),
    says: 'No activity',
  },
  {
    name: 'schedules',
    ...asRita,
    path: own('/schedules'),
    says: SCHEDULES.active,
  },
  {
    name: 'pipelines',
    ...asRita,
    path: own('/pipelines'),
    says: 'Price watch',
  },
  {
    name: 'pipelines-large',
    ...asRita,
    path: own('/pipelines?q=supplier'),
    answer: {
      path: '/pipelines?*outsideEnvironments=true*',
      json: { items: MANY_PIPELINES, incomplete: [] },
    },
    says: 'Check the invoices of supplier 29',
  },
  {
    name: 'pipelines-no-match',
    ...asRita,
    path: own('/pipelines?q=nothing-has-this-name'),
    says: 'No matching pipelines',
  },
  {
    name: 'pipeline',
    ...asRita,
    path: own(`/pipelines${pathOf('price-watch')}/runs`),
    says: /^\d+ runs?$/,
  },
  {
    name: 'budget',
    user: USERS.platform,
    path: own(`/pipelines${pathOf('price-watch')}/budget`),
    says: '$2.00 a run',
  },
  {
    name: 'setup',
    user: USERS.platform,
    path: own('/setup'),
    says: 'The cluster answers',
  },
  {
    name: 'schedule',
    ...asRita,
    path: scheduleOf(SCHEDULES.active),
    says: 'Next runs',
  },
  ...JOB_PAGES.map(page => ({ ...page, user: USERS.platform })),
  {
    name: 'schedule-suspended',
    user: USERS.platform,
    path: scheduleOf(SCHEDULES.suspended),
    says: 'The schedule is suspended.',
  },
  {
    name: 'schedule-without-requester',
    ...asRita,
    path: scheduleOf(SCHEDULES.applied),
    says: 'The requester is unknown',
  },
  {
    name: 'schedule-edit',
    ...asRita,
    path: scheduleOf(SCHEDULES.active),
    act: page => page.getByRole('button', { name: 'Edit timing' }).click(),
    part: 'dialog',
    says: 'Next runs',
  },
  {
    name: 'launch-repeat',
    ...asRita,
    path: own('/launch?repeat=true'),
    act: choosePipeline,
    says: 'Next runs',
  },
  {
    name: 'list-1-row',
    ...asAdam,
    path: own(`?q=${RUNS.waiting}`),
    says: ANALYSIS,
  },
  { name: 'list', ...asAdam, path: own(), says: A_ROW },
  {
    name: 'list-history',
    ...asAdam,
    path: own('?archived=true'),
    says: A_ROW,
  },
  {
    name: 'list-no-match',
    ...asAdam,
    path: own('?q=nothing-has-this-name'),
    says: 'No matching results',
  },
  {
    name: 'run-waiting',
    ...asAdam,
    path: own(`${pathOf(RUNS.waiting)}/overview`),
    says: 'Read the sites',
  },
  {
    name: 'run-completed',
    ...asRita,
    path: own(pathOf(RUNS.completed)),
    says: 'Write the report',
  },
  {
    name: 'run-rejected',
    ...asRita,
    path: own(pathOf(RUNS.rejected)),
    says: 'publish',
  },
  {
    name: 'run-failed',
    ...asRita,
    path: own(pathOf(RUNS.failed)),
    says: /read-prices/,
  },
  {
    name: 'job-failed',
    ...asRita,
    path: own(`/${JOB.cluster}/${JOB.namespace}/${JOB.name}?attempt=1`),
    says: /503 Service Unavailable/,
  },
  {
    name: 'job-completed',
    ...asRita,
    path: own(`/${JOB.cluster}/${JOB.namespace}/${JOB.name}`),
    says: '2171750 EUR',
  },
  {
    name: 'run-blocked',
    ...asRita,
    path: own(pathOf(RUNS.blocked)),
    says: /The Secret shop-keys does not exist/,
  },
  {
    name: 'run-wide',
    ...asRita,
    path: own(pathOf(RUNS.wide)),
    says: /read-prices/,
  },
  {
    name: 'run-graph',
    ...asRita,
    path: own(pathOf(RUNS.wide)),
    act: page => page.getByRole('button', { name: 'Graph' }).click(),
    part: 'dialog',
    says: /completed/,
  },
  {
    name: 'run-long-names',
    ...asRita,
    path: own(pathOf(RUNS.longNames)),
    says: 'publish',
  },
  {
    name: 'run-not-found',
    ...asRita,
    path: own(pathOf('no-such-run')),
    says: 'There is no run “no-such-run” here',
  },
  {
    name: 'run-of-another-team',
    ...asAdam,
    path: own(pathOf(RUNS.failed)),
    says: 'Market Research',
  },
  {
    name: 'job-of-another-team',
    ...asAdam,
    path: own(`/${JOB.cluster}/${JOB.namespace}/${JOB.name}?attempt=1`),
    says: 'Only Platform can read these logs',
  },
  {
    name: 'gate-approver',
    ...asAdam,
    path: own(`${pathOf(RUNS.waiting)}/gate`),
    says: 'Data completeness',
  },
  {
    name: 'gate-refunds',
    ...asAdam,
    path: own(pathOf(RUNS.refunds)),
    says: 'T-5',
  },
  {
    name: 'gate-requester',
    ...asRita,
    path: own(`${pathOf(RUNS.waiting)}/gate`),
    says: 'Data completeness',
  },
  {
    name: 'gate-long-names',
    ...asAdam,
    path: own(`${pathOf(RUNS.longNames)}/gate`),
    says: 'Remove 3 products that nobody sells',
  },
  {
    name: 'gate-rejected',
    ...asRita,
    path: own(`${pathOf(RUNS.rejected)}/gate`),
    says: 'The tents are missing.',
  },
  ...OUTSIDE_RUN_PAGES.map(page => ({ ...page, ...asAdam })),
  {
    name: 'gate-none',
    ...asRita,
    path: own(`${pathOf(RUNS.failed)}/gate`),
    says: 'This run ended without reaching a gate',
  },
  {
    name: 'timeline',
    ...asRita,
    path: own(`${pathOf(RUNS.completed)}/timeline`),
    says: 'Write the report',
  },
  {
    name: 'timeline-waiting',
    ...asAdam,
    path: own(`${pathOf(RUNS.waiting)}/timeline`),
    says: /^now$/,
  },
  {
    name: 'timeline-two-attempts',
    ...asRita,
    path: own(`${pathOf(RUNS.failed)}/timeline?with=1`),
    says: 'Whole run',
  },
  {
    name: 'events',
    ...asRita,
    path: own(`${pathOf(RUNS.blocked)}/details`),
    says: /^Attempt 1: /,
  },
  {
    name: 'artifacts',
    ...asRita,
    path: own(`${pathOf(RUNS.completed)}/artifacts`),
    says: 'Products and prices',
  },
  {
    name: 'artifacts-none',
    ...asRita,
    path: own(`${pathOf(RUNS.failed)}/artifacts`),
    says: 'This run stored no files',
  },
  {
    name: 'yaml',
    ...asRita,
    path: own(`${pathOf(RUNS.completed)}/details`),
    act: page => page.getByRole('heading', { name: 'YAML' }).click(),
    says: 'AgentWorkload',
  },
  {
    name: 'launch',
    ...asRita,
    path: own('/launch'),
    says: 'Repeat on a schedule',
  },
  {
    name: 'launch-refused',
    user: USERS.platform,
    path: own('/launch'),
    // Each sample user can launch somewhere.
    answer: {
      path: '/pipelines?*',
      json: {
        items: [{ ...MANY_PIPELINES[0], isLauncher: false }],
        incomplete: [],
      },
    },
    says: 'You can’t launch any pipeline.',
  },
  {
    name: 'launch-invalid',
    ...asRita,
    path: own('/launch'),
    act: launchWithoutInput,
    says: 'Enter a value.',
  },
  {
    name: 'launch-form',
    ...asRita,
    path: own('/launch'),
    act: choosePipeline,
    says: /^Needs \d approval/,
  },
  {
    name: 'launch-components',
    ...asRita,
    path: '/catalog/default/component/orders-api',
    act: addComponents,
    says: '3 components selected',
  },
  {
    name: 'batch',
    ...asRita,
    path: own(`/batches/${BATCH.id}`),
    answer: { path: `/batches/${BATCH.id}`, json: BATCH },
    says: '2 of 10 merged',
  },
  {
    name: 'artifact-file',
    ...asRita,
    path: own(`${pathOf(RUNS.completed)}/artifacts`),
    act: openFacts,
    part: 'dialog',
    says: /facts/,
  },
  {
    name: 'entity-card',
    ...asRita,
    path: '/catalog/default/component/visual-analysis',
    says: ANALYSIS,
  },
  {
    name: 'entity',
    ...asRita,
    path: '/catalog/default/component/visual-analysis/agent-workloads',
    says: ANALYSIS,
  },
  {
    name: 'rule-form',
    user: USERS.platform,
    path: own(`${pathOf(RUNS.approvedRefunds)}/gate`),
    act: openRuleForm,
    part: 'dialog',
    says: 'Add auto-approval rule',
  },
  {
    name: 'emergency-stop',
    user: USERS.platform,
    path: own(),
    act: prepareEmergencyStop,
    part: 'dialog',
    says: 'Stop pipeline',
  },
  {
    name: 'policy-empty',
    ...POLICY,
    says: 'No policy of its own',
  },
  {
    name: 'policy',
    ...POLICY,
    act: tryExample,
    says: 'All 7 tests passed.',
  },
];
