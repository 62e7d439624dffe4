import {
  LOG_WAIT_MINUTES,
  type WorkloadDetail,
  ANNOTATIONS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyInput,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { mockCredentials, TestDatabases } from '@backstage/backend-test-utils';
import request from 'supertest';
import type { Knex } from 'knex';
import type { ArgoNode, Workflow } from '../../core/domain/argo/types';
import { reconcile } from '../../core/reconciler/reconcile';
import { startApi } from '../../core/wiring/__testUtils__/startApi';
import { aTemplate, aWorkflow, NODE_IDS, type RunStage } from '../../testUtils';
import {
  KEY,
  launched,
  RUN,
  runAgain,
  SETTINGS,
  workloadOf,
} from '../../testUtils/reconcilerHarness';
import { UsageStore } from '../../core/storage/usage/UsageStore';
import { migrate } from '../../core/storage/history/migrate';
import { backUp } from '../../core/storage/restore/__testUtils__/restorableDatabase';
import { aWorkload } from '../../testUtils/aWorkload';
import { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { initBudgets } from '../budgets/feature';
import { until } from '../../testUtils/until';

const PIPELINE = {
  cluster: 'embedded',
  namespace: 'demo',
  pipeline: 'visual-analysis-template',
};
const PAID = { models: [{ 'gen_ai.usage.input_tokens': 100, costUsd: 0.1 }] };
const PROPOSAL = { actions: [{ id: 'a', title: 'Refund' }] };
const stops: Array<() => Promise<void>> = [];
afterEach(() => Promise.all(stops.splice(0).map(stop => stop())));

/** A pod of the step `dom`, whose template declares `usage`. */
type Pod = Partial<ArgoNode> & { usage?: object; folder?: string };

async function start(
  verdict: PolicyVerdict['verdict'] = 'review',
  mode: 'Policy' | 'PolicyThenManual' = 'PolicyThenManual',
  knex?: Knex,
) {
  const api = await startApi({ settings: SETTINGS, db: knex });
  stops.push(api.stop);
  const { store, artifactStore: artifacts, db } = api;
  const inputs: PolicyInput[] = [];
  const reasons = [{ code: 'own', message: 'The policy has a reason.' }];
  const ports = {
    ...api.ports,
    policy: {
      engine: 'test',
      async evaluate(input: PolicyInput) {
        inputs.push(input);
        return { verdict, reasons };
      },
    },
  };
  const settle = async () => {
    for (let turn = 0; turn < 4; turn += 1)
      await reconcile(ports, KEY, new AbortController().signal);
  };
  const approval = { mode };
  store.put(launched({ spec: { approval } }));
  await settle();

  async function argo(
    stage: RunStage,
    pods: Pod[],
    proposal: object = PROPOSAL,
  ) {
    const run = store.workflows.get(RUN);
    if (!run) throw new Error('there is no Workflow');
    const prefix = `runs/demo/workload-uid-1/competitors/${run.metadata.uid}`;
    const put = (name: string, folder: string, content: object) => {
      const key = `${prefix}/${folder}/${name}.json`;
      artifacts.put('artifacts', key, JSON.stringify(content));
      return { artifacts: [{ name, s3: { key } }] };
    };
    const { status } = aWorkflow(stage);
    const nodes = { ...status?.nodes };
    for (const node of Object.values(nodes)) delete node.outputs?.artifacts;
    const scraper = nodes[NODE_IDS.scraper];
    if (scraper) scraper.outputs = put('proposal', 'scraper', proposal);
    for (const [index, { usage, folder, ...node }] of pods.entries()) {
      const id = `try-${index}`;
      nodes[id] = {
        id,
        name: id,
        displayName: `agent(${index})`,
        type: 'Pod',
        phase: 'Succeeded',
        templateName: 'agent',
        startedAt: `2026-11-23T12:0${index}:00Z`,
        outputs: usage && put('usage', folder ?? id, usage),
        ...node,
      };
    }
    const { spec } = aTemplate();
    const agent = {
      name: 'agent',
      outputs: { artifacts: [{ name: 'usage' }] },
    };
    const templates = [...(spec.templates ?? []), agent];
    const storedWorkflowTemplateSpec = { ...spec, templates };
    store.put<Workflow>({
      ...run,
      status: { ...status, nodes, storedWorkflowTemplateSpec },
    });
    await settle();
  }

  const call = (method: 'get' | 'delete', query = '') =>
    request(api.server)
      [method](
        `/api/agent-workloads/workloads/embedded/demo/competitors${query}`,
      )
      .set('Authorization', mockCredentials.user.header('user:default/ada'));
  return {
    ...api,
    db,
    argo,
    settle,
    inputs,
    gate: () => store.workloads.get(KEY)?.status?.gates?.[0],
    month: () => new UsageStore(db).getMonth(PIPELINE, '2026-11'),
    detail: async (query?: string): Promise<WorkloadDetail> =>
      (await call('get', query).expect(200)).body,
    async delete() {
      await call('delete', '?uid=workload-uid-1');
      await settle();
      // The deletion waits for the log of a running step.
      await api.clock.advance(LOG_WAIT_MINUTES * 60_000);
      await settle();
      expect(store.workloads.get(KEY)).toBeUndefined();
    },
    breakS3: () =>
      jest.spyOn(artifacts, 'read').mockImplementation(function read(...args) {
        if (args[0].key.endsWith('usage.json')) throw new Error('S3 is down');
        return Object.getPrototypeOf(artifacts).read.apply(artifacts, args);
      }),
  };
}

it('adds up all tries once, for the page, the policy and the month', async () => {
  const run = await start();
  const pods: Pod[] = [
    { phase: 'Failed', usage: { ...PAID, complete: true } },
    { usage: PAID },
    { usage: PAID },
  ];
  await run.argo('waiting', pods);
  const sum = {
    calls: 3,
    inputTokens: 300,
    outputTokens: 0,
    costUsd: 0.3,
    isLowerBound: false,
  };
  expect(run.inputs[0]?.usage).toEqual(sum);
  expect(await run.month()).toEqual(sum);
  expect((await run.detail()).usage).toEqual(sum);

  await run.argo('failed', pods);
  await runAgain(run);
  await run.settle();
  expect(await run.detail()).toMatchObject({ attempt: 2 });
  expect(await run.detail()).not.toHaveProperty('usage');
  await run.delete();
  expect((await run.detail('?attempt=1')).usage).toEqual(sum);
  expect(await run.month()).toEqual(sum);
  const { reads } = run.artifactStore;
  expect(reads.filter(key => key.endsWith('usage.json'))).toHaveLength(3);
});

it('has no usage if no step reports any', async () => {
  const run = await start();
  await run.argo('waiting', [{}]);
  expect(run.inputs[0]).not.toHaveProperty('usage');
  expect(await run.detail()).not.toHaveProperty('usage');
});

it.each<[string, Pod]>([
  ['is still running', { phase: 'Running' }],
  ['ended without reporting', { phase: 'Error' }],
  ['overwritten', { phase: 'Failed', usage: PAID, folder: 'try-1' }],
  ["outside the run's folder", { usage: PAID, folder: '../other' }],
])('gives a lower bound for a step: %s', async (problem, pod) => {
  const run = await start();
  await run.argo('waiting', [pod, { usage: PAID }]);
  expect(run.inputs[0]?.usage).toMatchObject({
    costUsd: 0.1,
    isLowerBound: true,
    problem: expect.stringMatching(`^Step agent .*${problem}`),
  });
});

it("counts a killed step's file that Argo reports late", async () => {
  const run = await start();
  await run.argo('waiting', [{ phase: 'Failed' }]);
  expect((await run.detail()).usage).not.toHaveProperty('costUsd');
  const usage = { ...PAID, complete: true };
  await run.argo('failed', [{ phase: 'Failed', usage }]);
  expect(await run.month()).toMatchObject({
    costUsd: 0.1,
    isLowerBound: false,
  });
});

it('lets no policy decide while a usage file is unavailable', async () => {
  const run = await start('allow');
  const outage = run.breakS3();
  await run.argo('waiting', [{ usage: PAID }]);
  expect(run.inputs).toEqual([]);
  expect(run.gate()).toMatchObject({ state: 'Waiting' });
  expect(run.gate()?.policy?.reasons?.[0]?.message).toMatch(/usage file/);
  outage.mockRestore();
  await run.settle();
  expect(run.inputs[0]?.usage?.costUsd).toBe(0.1);
  expect(run.gate()?.state).toBe('Approved');
});

it('counts a workload that was deleted during an S3 outage', async () => {
  const run = await start();
  const outage = run.breakS3();
  await run.argo('waiting', [{ usage: PAID }, { phase: 'Running' }]);
  await run.delete();
  outage.mockRestore();
  const counted = new Promise(resolve => {
    void run.services.usage.createRetrier(run.store.name, resolve).start();
  });
  await run.clock.advance(60_000);
  await counted;
  expect((await run.detail()).usage).toMatchObject({
    costUsd: 0.1,
    problem: 'Step agent ended without reporting its usage.',
  });
});

it('waits for the database at a gate, but not with a stop', async () => {
  const run = await start('allow');
  await run.db.schema.dropTable('usage_steps');
  await run.argo('waiting', [{ usage: PAID }]);
  expect(run.inputs).toEqual([]);
  const workload = workloadOf(run);
  run.store.put({ ...workload, spec: { ...workload.spec, shutdown: 'Stop' } });
  await run.settle();
  expect(run.store.workflows.get(RUN)?.spec.shutdown).toBe('Stop');
});

it('approves nothing incomplete in Policy mode', async () => {
  const run = await start('allow', 'Policy');
  await run.argo('waiting', [], {
    ...PROPOSAL,
    incomplete: 'Half is missing.',
  });
  expect(run.gate()).toMatchObject({
    state: 'Waiting',
    policy: { verdict: 'review' },
  });
});

describe.each(['allow', 'review'] as const)(
  'if the policy says %s',
  verdict => {
    it.each([
      ['is incomplete', PAID, { incomplete: '3 pages are missing.' }],
      ['reached its budget', { ...PAID, limitReached: true }, {}],
    ])('asks a person about an empty result: %s', async (why, usage, more) => {
      const run = await start(verdict);
      await run.argo('waiting', [{ usage }], { actions: [], ...more });
      expect(run.gate()).toMatchObject({ state: 'Waiting' });
      expect(run.gate()).not.toHaveProperty('nothingFound');
      expect(run.gate()?.policy?.reasons?.[0]).toEqual({
        code: 'incomplete',
        message: expect.stringContaining(why),
      });
    });
  },
);

const databases = TestDatabases.create({ ids: ['SQLITE_3', 'POSTGRES_18'] });
describe.each(databases.eachSupportedId())('after a restore, on %p', id => {
  /** A run spent $0.20 and ended after the backup. The pipeline may spend $0.15. */
  async function startRestored({ isDeleted }: { isDeleted: boolean }) {
    const db = await databases.init(id);
    await migrate(db);
    const run = await start('review', 'PolicyThenManual', db);
    const { store, services, ports } = run;
    const { restores } = services.execution;
    await restores.detectRestore(store.name);
    const restore = await backUp(db);
    await run.argo('failed', [{ usage: PAID }, { usage: PAID }]);
    if (isDeleted) await run.delete();
    await restores.record(store.name, async () => true);
    await restore();

    async function launchUnderBudget() {
      const { metadata } = aTemplate();
      const annotations = {
        ...metadata.annotations,
        [ANNOTATIONS.budget]: '{"monthUsd":0.15}',
        [ANNOTATIONS.owner]: 'group:default/risk',
      };
      store.put({ ...aTemplate(), metadata: { ...metadata, annotations } });
      const ref = { namespace: 'demo', name: 'next' };
      store.put(aWorkload({ metadata: { ...ref, uid: 'next' } }));
      const tryToStart = async () => {
        for (let turn = 0; turn < 3; turn += 1)
          await reconcile(ports, ref, new AbortController().signal);
        const { argoWorkflow, message } =
          store.workloads.get(ref)?.status ?? {};
        return argoWorkflow ? 'started' : message;
      };
      expect(await tryToStart()).toContain('is being counted again');
      const woken: unknown[] = [];
      const extensions = new ExtensionRegistry();
      initBudgets(services, extensions);
      const controller = extensions.clusterControllers[0]?.(store, one =>
        woken.push(one),
      );
      await controller?.start();
      await until(() => woken.length > 0);
      await controller?.stop();
      return tryToStart();
    }
    return { ...run, launchUnderBudget };
  }

  it('keeps a run waiting on the spending of runs that are still in the cluster', async () => {
    const run = await startRestored({ isDeleted: false });
    expect(await run.launchUnderBudget()).toContain('at least $0.20 of $0.15');
  });

  it('tells the owner before a run starts on what is left', async () => {
    const run = await startRestored({ isDeleted: true });
    expect(await run.launchUnderBudget()).toBe('started');
    expect(run.notifications.send.mock.calls).toMatchObject([
      [
        {
          recipients: { entityRef: ['group:default/risk'] },
          payload: {
            description: expect.stringMatching(/restored.*at least \$0.00 of/),
          },
        },
      ],
    ]);
  });

  it('counts a run again without a budget, and shows no exact cost in Insights', async () => {
    const run = await startRestored({ isDeleted: false });
    const { services, store, clock, server } = run;
    const getTotal = async () => {
      const { body } = await request(server)
        .get('/api/agent-workloads/insights')
        .set('Authorization', mockCredentials.user.header('user:default/ada'));
      return [body.total.costUsd, body.total.isCostLowerBound];
    };
    await services.execution.restores.detectRestore(store.name);
    expect(await getTotal()).toEqual([undefined, true]);
    await services.usage.createRetrier(store.name, () => {}).start();
    await clock.advance(60_000);
    await until(async () => (await run.month()).calls === 2);
    expect(await getTotal()).toEqual([0.2, true]);
  });
});
