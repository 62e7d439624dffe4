import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import type { LaunchRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { EmbeddedApi } from '../browser/EmbeddedApi';
import { SHOP_URL } from '../browser/portal';
import { hasEnded, isWaiting, Person, refOf } from '../Person';

const PLACE = { cluster: 'embedded', namespace: 'agent-workloads-demo' };

/** Names of the example runs by their state. */
export const RUNS = {
  waiting: 'compare-outdoor-shops',
  completed: 'compare-prices',
  rejected: 'new-prices-for-spring',
  /** It has two attempts. */
  failed: 'new-prices-for-summer',
  blocked: 'new-prices-for-autumn',
  refunds: 'weekly-refunds',
  approvedRefunds: 'routine-refunds',
  wide: 'prices-of-thirty-shops',
  longNames: 'quarterly-comparison-of-outdoor-equipment-in-norway',
};

/** The sample job without a gate. Its first attempt failed, and its second completed. */
export const JOB = {
  cluster: 'embedded',
  namespace: 'team-platform',
  name: 'sales-of-december',
};

/** Names of the example schedules. */
export const SCHEDULES = {
  active: 'prices-on-working-days',
  suspended: 'prices-each-month',
  applied: 'prices-from-a-git-repository-with-a-long',
};

/** The path of a run in the plugin's pages, and below `/workloads` in the API. */
export const pathOf = (name: string): string =>
  `/${PLACE.cluster}/${PLACE.namespace}/${name}`;

const WEB_ANALYSIS = {
  ...PLACE,
  objective:
    'Compare the assortment and the prices of the two outdoor shops. Which products do both sell, and who is cheaper?',
  pipeline: { name: 'visual-analysis-template' },
  targetUrls: [`${SHOP_URL}/alpine-outfitters/`, `${SHOP_URL}/harbor-goods/`],
  parameters: { max_pages: '100', max_captures: '2' },
};

const priceWatch = (
  objective: string,
  parameters: Record<string, string>,
): Omit<LaunchRequest, 'name'> => ({
  ...PLACE,
  objective,
  pipeline: { name: 'price-watch' },
  parameters,
});

const PIPELINE_FILES = {
  'price-watch': 'price-watch.yaml',
  refunds: '../../examples/refund-agent/pipeline.yaml',
};

/** Installs the pipelines of the example runs. */
export async function installPipelines(): Promise<void> {
  const api = new EmbeddedApi();
  const path = `/apis/argoproj.io/v1alpha1/namespaces/${PLACE.namespace}/workflowtemplates`;
  for (const [name, file] of Object.entries(PIPELINE_FILES)) {
    if (await api.get(`${path}/${name}`)) continue;
    const text = readFileSync(join(__dirname, file), 'utf8');
    await api.create(path, parse(text, { merge: true }));
  }
}

/** Creates a schedule in each state: by a person, suspended, and by somebody outside the portal. */
export async function createSchedules(portal: string): Promise<void> {
  const { client } = await Person.signIn(portal, 'rita');
  const launch = priceWatch('Check the prices of all aisles.', {});
  await client.createSchedule({
    launch: { ...launch, name: SCHEDULES.active },
    timing: { schedule: '0 6 * * 1-5', timeZone: 'Europe/Berlin' },
  });
  await client.createSchedule({
    launch: { ...launch, name: SCHEDULES.suspended },
    timing: { schedule: '@monthly', suspend: true },
  });
  const { objective, pipeline } = launch;
  await new EmbeddedApi().create(
    `/apis/agent-workloads.io/v1alpha1/namespaces/${PLACE.namespace}/agentworkloadschedules`,
    {
      apiVersion: 'agent-workloads.io/v1alpha1',
      kind: 'AgentWorkloadSchedule',
      metadata: { name: SCHEDULES.applied },
      spec: {
        schedule: '*/30 6-18 1 1 *',
        workloadTemplate: {
          spec: {
            objective,
            orchestration: { type: 'argo', workflowTemplateRef: pipeline },
          },
        },
      },
    },
  );
}

/** Launches a run in each state, and more than a page of the list shows. */
export async function launchAll(portal: string): Promise<void> {
  const rita = await Person.signIn(portal, 'rita');
  const adam = await Person.signIn(portal, 'adam');
  /** With the same key, the portal launches a run only once. */
  const launch = (request: LaunchRequest & { name: string }) =>
    rita.client.launch(request, { idempotencyKey: `launch-${request.name}` });

  // One at a time, because the embedded cluster starts every step at once, and an analysis keeps two cores busy.
  for (const name of [RUNS.waiting, RUNS.completed]) {
    await launch({ ...WEB_ANALYSIS, name });
    await rita.until(name, run => isWaiting(run) || hasEnded(run));
  }
  await launch({
    ...priceWatch('Propose our prices for spring.', { confidence: '0.7' }),
    name: RUNS.rejected,
  });
  await launch({
    ...priceWatch('Propose our prices for summer.', { outage: 'true' }),
    name: RUNS.failed,
  });
  await launch({
    ...priceWatch(
      `Propose prices for everything that is sold by outdoor shops in Denmark, Estonia, Finland, Iceland, Latvia, Lithuania, Norway and Sweden.\n\n${'Take taxes and shipping into account. '.repeat(
        20,
      )}`,
      { confidence: '0.5' },
    ),
    name: RUNS.longNames,
    jobId: 'northern-europe',
  });
  await launch({
    ...priceWatch('Compare thirty shops.', { shops: '30' }),
    name: RUNS.wide,
  });
  await launch({
    ...priceWatch('Propose our prices for autumn.', {
      secret: 'shop-keys',
    }),
    name: RUNS.blocked,
  });
  await launch({
    ...PLACE,
    name: RUNS.refunds,
    objective: 'Refund the open complaints of this week',
    pipeline: { name: 'refunds' },
  });
  await launch({
    ...PLACE,
    name: RUNS.approvedRefunds,
    objective: 'Refund the routine complaints',
    pipeline: { name: 'refunds' },
    parameters: { complaints: 'routine' },
  });
  await launch({
    ...JOB,
    objective: 'Publish the sales report',
    pipeline: { name: 'sales-report' },
    parameters: { 'fail-first-try': 'true' },
  });
  for (let i = 1; i <= 20; i += 1) {
    await launch({
      ...priceWatch(`Check the prices of aisle ${i}.`, {
        confidence: i % 3 === 0 ? '0.6' : '0.99',
        removals: 'false',
        ...(i % 10 === 0 ? { outage: 'true' } : { shops: '0' }),
      }),
      name: `price-check-${i}`,
    });
  }
  await adam.decide(RUNS.rejected, {
    decision: 'reject',
    comment: 'The tents are missing.',
  });
  for (const ref of [refOf(RUNS.failed), JOB]) {
    const { controls } = await rita.until(ref, hasEnded);
    await rita.client.runAgain(ref, {
      attempt: 1,
      specDigest: controls?.specDigest ?? '',
    });
    await rita.until(ref, run => run.attempt === 2 && hasEnded(run));
  }
  await adam.decide(RUNS.completed, {
    decision: 'approve',
    comment: 'Looks complete.',
  });
  await adam.decide(RUNS.approvedRefunds, { decision: 'approve' });
  for (const name of [RUNS.longNames, RUNS.wide, RUNS.refunds]) {
    await rita.until(name, run => isWaiting(run) || hasEnded(run));
  }
  for (const name of [RUNS.rejected, RUNS.completed, RUNS.approvedRefunds]) {
    await rita.until(name, hasEnded);
  }
}
