/**
 * Measures an emergency stop of 1,000 running workloads. One replica gets the call. Another one runs the controller,
 * is busy with queued actions, and learns of the stop only from the cluster.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import knex from 'knex';
import {
  ActionRunner,
  ActionStore,
  anEnvironment,
  ApproverCredentials,
  aTemplate,
  aWorkflow,
  aWorkload,
  createControllerManager,
  DatabaseHistory,
  emergencyStopFeature,
  IDLE_EXECUTION,
  InMemoryClusterStore,
  InMemoryGateEvaluationStore,
  InMemoryLeaseNote,
  KubeGateResolver,
  SETTINGS,
  SILENT_LOGGER,
  StopRegistry,
  systemClock,
  TEST_SEALER,
} from './backend';
import { startList } from './startList';

const COUNT = 1_000;
const TARGET_MS = 10_000;
const ACTION_MS = 50;
/** When the steps of `aWorkflow` run. */
const STARTED = Date.parse('2026-11-23T12:02:00Z');
const USE = 'shop:refund';

type RunnerOptions = ConstructorParameters<typeof ActionRunner>[0];

async function until(isDone: () => boolean | Promise<boolean>): Promise<void> {
  const deadline = performance.now() + 120_000;
  while (!(await isDone())) {
    if (performance.now() > deadline) throw new Error(`Timed out: ${isDone}`);
    await sleep(20);
  }
}

async function main(): Promise<void> {
  const began = Date.now();
  const now = () => new Date(STARTED + Date.now() - began);
  const clock = { ...systemClock, now };
  const store = new InMemoryClusterStore({ now });
  const db = knex({
    client: 'better-sqlite3',
    connection: ':memory:',
    useNullAsDefault: true,
  });
  const history = await DatabaseHistory.create({ getClient: async () => db });
  const actionStore = new ActionStore(db, clock);
  const connections = [
    {
      store,
      stopNote: new InMemoryLeaseNote(),
      apiFetch: async () => ({ status: 200, body: { items: [] } }),
    },
  ];
  const shared = { clock, history, logger: SILENT_LOGGER, sealer: TEST_SEALER };
  const stops = new StopRegistry({ ...shared, connections });
  const controller = createControllerManager({
    ...shared,
    stops,
    clusters: [{ store, resolver: new KubeGateResolver(store) }],
    clusterControllers: [
      (cluster, wake) => stops.createController(cluster, wake),
    ],
    artifactStores: { forNamespace: () => undefined },
    gateEvaluations: new InMemoryGateEvaluationStore(),
    policy: {
      engine: 'none',
      evaluate: async () => ({ verdict: 'review', reasons: [] }),
    },
    settings: SETTINGS,
    concurrency: 4,
    artifactTimeoutMs: 1000,
    policyTimeoutMs: 1000,
    identity: 'leader',
  });
  const auditor = {
    createEvent: async () => ({
      success: async () => {},
      fail: async () => {},
    }),
  };
  let actionsStarted = 0;
  const invoke = async () => {
    actionsStarted += 1;
    await sleep(ACTION_MS);
    return { kind: 'done', output: {} };
  };
  const runner = new ActionRunner({
    ...shared,
    auditor,
    execution: {
      actionStore,
      registry: {
        invoke,
        isVisibleTo: async () => true,
      } as unknown as RunnerOptions['execution']['registry'],
    },
    auth: {
      getOwnServiceCredentials: async () => ({}),
    } as RunnerOptions['auth'],
    approverCredentials: new ApproverCredentials(clock),
    withoutPeople: { actions: [USE], templates: [] },
    // The worst case: only the stop itself holds an action back, not the end of its run.
    isOpen: async () => true,
    findStop: gate => stops.read({ ...gate, pipeline: '' }),
  });
  const api = await startList(
    0,
    { result: AuthorizeResult.ALLOW },
    {
      ...{ ...shared, auditor, connections },
      features: [emergencyStopFeature()],
      execution: { ...IDLE_EXECUTION.execution, actionStore },
    },
  );

  store.put(aTemplate());
  store.put(anEnvironment());
  stops.start();
  controller.start();
  for (let i = 0; i < COUNT; i++) {
    const [name, uid] = [`run-${i}`, `workload-${i}`];
    store.put(aWorkload({ metadata: { name, uid } }));
    const gate = { workflowUid: uid, nodeId: 'gate' };
    await actionStore.registerGate(
      {
        ...gate,
        cluster: store.name,
        namespace: 'demo',
        name,
        workloadUid: uid,
      },
      { uses: {} },
    );
    const action = {
      id: 'refund',
      title: 'Refund',
      use: USE,
      input: {},
      idempotent: false,
    };
    await actionStore.enqueue(gate, {
      by: 'policy',
      actions: [{ index: 0, action }],
    });
  }
  await until(() => store.workflows.list().length === COUNT);
  for (const workflow of store.workflows.list()) {
    const text = JSON.stringify(aWorkflow('scraping').status).replaceAll(
      'competitors-1',
      workflow.metadata.name,
    );
    store.put({ ...workflow, status: JSON.parse(text) });
  }
  await until(() => controller.health().every(({ backlog }) => backlog === 0));
  runner.start();
  await until(() => actionsStarted >= 100);

  const start = performance.now();
  const cpuBefore = process.cpuUsage();
  const response = await fetch(`${api.url}/emergency-stops`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ scope: {}, reason: 'A benchmark' }),
  });
  const [returned, before] = [performance.now() - start, actionsStarted];
  if (response.status !== 201) throw new Error(await response.text());
  await until(() =>
    store.workflows.list().every(({ spec }) => spec.shutdown === 'Terminate'),
  );
  const terminated = performance.now() - start;
  const { user, system } = process.cpuUsage(cpuBefore);
  await until(async () => (await actionStore.listPendingGates()).length === 0);
  const late = actionsStarted - before;
  console.log(
    `${COUNT} running: the call returns after ${returned.toFixed(
      0,
    )} ms, all have their termination request after ${(
      terminated / 1000
    ).toFixed(1)} s (target: ${TARGET_MS / 1000} s), processor ${(
      (user + system) /
      1e6
    ).toFixed(1)} s; ${late} of ${
      COUNT - before
    } queued actions started after it (target: 0)`,
  );
  if (late > 0 || terminated > TARGET_MS) process.exitCode = 1;
  stops.stop();
  api.stop();
  await Promise.all([controller.stop(), runner.stop()]);
  await db.destroy();
}

void main();
