import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  ANNOTATIONS,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parse } from 'yaml';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import { aCronWorkflow } from '../../features/jobs/__testUtils__/aCronWorkflow';
import { aPastGate } from '../../features/policies/__testUtils__/pastGates';
import { anEnvironment, aTemplate } from '../../testUtils';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import { aDagSpec, advanceWorkflow } from '../../testUtils/advanceWorkflow';
import { allowIf, CREDENTIALS } from './callers';
import { PullRequestStore } from '../../features/pullRequests';
import { listOperations } from './listOperations';
import { OWNER, startPortal, type Call, type Portal } from './startPortal';

/** Ada requests everything, and Grace approves. Linus has done nothing. */
export const ADA = 'user:default/ada';
export const GRACE = 'user:default/grace';
export const LINUS = 'user:default/linus';
export const PIPELINE = 'refunds';
export const PAST_GATE = { workflowUid: 'refund-11', nodeId: 'gate' };
export const TIMING = { schedule: '0 6 * * *' };
export const REQUEST = {
  title: 'Old logs',
  actions: [{ id: '1', title: 'Delete them' }],
};
export const aLaunch = (
  name?: string,
  pipeline = PIPELINE,
  isConnected = false,
) => ({
  cluster: 'embedded',
  namespace: 'demo',
  name,
  objective: 'Refund late parcels',
  pipeline: { name: pipeline },
  ...(pipeline !== 'change' &&
    !isConnected && { targetUrls: ['https://shop.example/'] }),
  ...(isConnected && { parameters: { employee: 'E-1042' } }),
});
export const BATCH = {
  launch: aLaunch(undefined, 'change'),
  targets: ['component:default/shop'],
};

const TASKS = [
  { name: 'work', isSlow: true },
  { name: 'propose', proposes: true },
  { name: 'review', gate: true, after: ['propose'] },
];
const PROPOSAL = JSON.stringify({ actions: [{ id: 'a', title: 'Refund' }] });
const OPERATIONS = listOperations();
export const readExample = (file: string) =>
  readFileSync(join(__dirname, '../../../../../examples', file), 'utf8');
const APPROVALS = parse(readExample('approvals/pipeline.yaml'));

export type BusyPortal = Awaited<ReturnType<typeof startBusyPortal>>;

/**
 * A portal with an object of every kind in the namespace `demo`, so that each operation has something to act on.
 * With a connection, it has those that a connected namespace can have.
 */
export async function startBusyPortal(
  engines: Parameters<typeof startPortal>[1],
  connection?: Partial<Connection>,
) {
  const portal = await startPortal('demo', engines);
  const { store, backend } = portal;
  /** Calls an operation with all permissions. */
  const call = async (id: string, parts: Call = {}, user: string = ADA) => {
    const operation = OPERATIONS.find(one => one.id === id);
    if (!operation) throw new Error(`There is no operation ${id}`);
    const { status, text } = await portal.send(operation, parts, {
      credentials: CREDENTIALS['a user'](user),
      policy: allowIf(() => true),
    });
    if (status >= 300) throw new Error(`${id} failed: ${text}`);
    return JSON.parse(text);
  };
  const findRun = (name: string) => {
    const { metadata, status } =
      store.workloads.get({ namespace: 'demo', name }) ?? {};
    const [gate] = status?.gates ?? [];
    if (!metadata || !gate) throw new Error(`The run ${name} has no gate`);
    const path = { name, attempt: 1, nodeId: gate.nodeId };
    return { uid: metadata.uid, gate, path };
  };

  const launch = (name: string, pipeline = PIPELINE) =>
    aLaunch(name, pipeline, connection !== undefined);

  if (connection) putConnection(portal, connection);
  else putEnvironment(portal);
  await putPastGates(portal);
  for (const name of ['waiting', 'approved', 'ended'])
    await call('createWorkload', { body: launch(name) });
  await call('createWorkload', { body: launch('stopped', 'runaway') });
  const none = connection && { id: 'none' };
  const approval = none ?? (await call('requestApproval', { body: REQUEST }));
  const batch = none ?? (await call('createBatch', { body: BATCH }));
  const schedule = await call('createSchedule', {
    body: { launch: launch('nightly'), timing: TIMING },
  });
  backend.controllers.start();
  await settle(portal);

  // Argo names a pod after its run, template and node.
  store.podLogs.set('waiting-1-work', () => [Buffer.from('Refunding')]);
  const { path, gate } = findRun('approved');
  const decision = {
    decision: 'approve',
    comment: 'Amount is right',
    evidenceDigest: gate.evidenceDigest,
  };
  await call('decideGate', { path, body: decision }, GRACE);
  await call('stopRun', {
    path: { name: 'ended' },
    body: { attempt: 1, strategy: 'Stop' },
  });
  const scope = { cluster: 'embedded', namespace: 'demo', pipeline: 'runaway' };
  const stop = await call('createEmergencyStop', {
    body: { scope, reason: 'It spends too much' },
  });
  await settle(portal);
  await backend.controllers.stop();
  await putPullRequest(portal);
  // The first reader of Insights adds up the archive.
  await call('getInsights');

  const ids: Record<'approval' | 'batch' | 'schedule' | 'stop', string> = {
    approval: approval.id,
    batch: batch.id,
    schedule: schedule.uid,
    stop: stop.id,
  };
  return { ...portal, call, findRun, launch, ids };
}

export const aPipeline = (name: string) =>
  aTemplate({ metadata: { name, uid: name }, spec: aDagSpec(TASKS) });

function putConnection({ store }: Portal, settings: Partial<Connection>): void {
  const connection = aConnectedNamespace({
    approvers: ['group:default/risk'],
    templates: [{ name: '*', parameters: ['*'] }],
    artifacts: { bucket: 'artifacts', prefix: '' },
    showAllRuns: true,
    operators: [ADA],
    ...settings,
  });
  if (connection.pattern)
    store.patterns.push({
      ...connection,
      namespace: connection.pattern,
      label: { key: 'connected' },
      excludedNamespaces: [],
    });
  store.connect(connection);
  for (const name of [PIPELINE, 'runaway']) {
    const template = aPipeline(name);
    const parameters = [{ name: 'employee', value: 'E-1000' }];
    store.put({
      ...template,
      spec: { ...template.spec, arguments: { parameters } },
    });
  }
  const cron = aCronWorkflow({ name: 'backup' });
  const workflowSpec = {
    ...cron.spec?.workflowSpec,
    arguments: { parameters: [{ name: 'employee', value: 'E-1043' }] },
  };
  store.put({ ...cron, spec: { ...cron.spec, workflowSpec } });
}

function putEnvironment({ store, objects }: Portal): void {
  const environment = anEnvironment({
    allowed_repositories: 'https://git.example.com/acme',
  });
  environment.metadata.annotations = { [ANNOTATIONS.owner]: OWNER };
  objects.put({ ...store.put(environment) });
  objects.put({
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: 'demo', labels: { [LABELS.environment]: 'true' } },
  });
  const job = 'agent-workloads-prepare';
  objects.put({
    apiVersion: 'batch/v1',
    kind: 'Job',
    spec: {},
    metadata: {
      namespace: 'demo',
      name: job,
      labels: { 'app.kubernetes.io/name': job },
    },
  });
  objects.put({ ...store.put(aPipeline(PIPELINE)) });
  store.put(aPipeline('runaway'));
  const { metadata, spec } = aPipeline('change');
  const annotations = {
    [ANNOTATIONS.targetParameter]: 'component',
    'agent-workloads.io/user-parameters': 'component',
  };
  const parameters = [
    ...(spec.arguments?.parameters ?? []).filter(
      ({ name }) => name !== 'target_urls',
    ),
    { name: 'component' },
  ];
  store.put(
    aTemplate({
      metadata: { ...metadata, annotations },
      spec: { ...spec, arguments: { parameters } },
    }),
  );
  store.put({
    ...aTemplate({ metadata: { ...APPROVALS.metadata, uid: 'approvals' } }),
    spec: APPROVALS.spec,
  });
}

async function putPullRequest({
  backend: { services },
}: Portal): Promise<void> {
  const run = await services.history.findByName({
    cluster: 'embedded',
    namespace: 'demo',
    name: 'ended',
  });
  if (!run) throw new Error('The run is not archived');
  const url = 'https://git.example.com/acme/shop/pulls/1';
  await new PullRequestStore(services).add(
    { url, number: 1, openedAt: run.createdAt, reportedAt: run.createdAt },
    { ...run, target: 'component:default/shop' },
  );
}

/** Enough approved refunds for the offer of a team rule. */
async function putPastGates({ backend, store }: Portal): Promise<void> {
  for (let day = 0; day < 12; day += 1) {
    const parameters = { amount: 120 - 10 * day, currency: 'EUR' };
    const gate = aPastGate({
      name: `refund-${day}`,
      at: `2026-11-${10 + day}T09:00:00Z`,
      by: day % 2 ? ADA : GRACE,
      actions: [{ id: 'a', kind: 'refund', title: 'Refund', parameters }],
    });
    gate.input.workload.objective = 'Refund late parcels';
    const key = { namespace: 'demo', pipeline: PIPELINE };
    await backend.services.gateEvaluations.add(store.clusterUid, key, gate);
  }
}

/** Runs Argo and the controllers until they write nothing more. */
export async function settle({ backend, store, bucket, clock }: Portal) {
  for (let quiet = 0; quiet < 5;) {
    const before = store.writes.length;
    for (const workflow of store.workflows.list()) {
      const { uid, ownerReferences: [owner] = [] } = workflow.metadata;
      const key = `runs/demo/${owner?.uid}/${owner?.name}/${uid}/propose/proposal.json`;
      bucket.put('artifacts', key, PROPOSAL);
      const next = advanceWorkflow(workflow, {
        tasks: TASKS,
        spec: aPipeline(PIPELINE).spec,
        ends: {},
        now: clock.now().toISOString(),
        proposalKey: () => key,
      });
      if (JSON.stringify(next) !== JSON.stringify(workflow)) store.put(next);
    }
    await clock.advance(1);
    const isIdle = backend.controllers
      .health()
      .every(({ backlog, leading }) => leading && backlog === 0);
    quiet = isIdle && store.writes.length === before ? quiet + 1 : 0;
  }
}
