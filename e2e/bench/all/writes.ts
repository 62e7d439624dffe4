import type {
  JobView,
  PipelineRules,
  WorkloadPage,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { addCronWorkflow, addOutdatedCopy, addRun } from './clusterObjects';
import { aPipelineForm, CRON, ENVIRONMENT, TEAM } from './dataSet';
import { type Bench, newName } from './measure';
import { type Call, DEMO } from './Portal';
import { listManifests, POLICY } from './reads';
import {
  anApproval,
  approve,
  aRequest,
  aRerun,
  ask,
  JOBS,
  launch,
  REFUNDS,
  untilEnded,
  untilWaiting,
  YEARLY,
} from './runs';

/** Prepares one request. It isn't measured. */
export type Prepare = (bench: Bench) => Promise<Call>;

const CHANGES = {
  cluster: 'embedded',
  namespace: 'agent-workloads-sample-changes',
  objective: 'Update the dependencies',
  pipeline: { name: 'change-component' },
};
const BATCH = {
  launch: CHANGES,
  targets: ['design-tokens', 'orders-api'].map(
    name => `component:default/${name}`,
  ),
  tryFirst: true,
};
const HOLD = { ...TEAM, objective: 'Hold', pipeline: { name: 'hold' } };
const TIMES = ['01', '02', '03'].map(
  day =>
    `2026-01-${day}T${String((new Date().getUTCHours() + 12) % 24).padStart(2, '0')}:00:00Z`,
);
const APPROVALS = { name: 'approvals' };

const just =
  (call: Call): Prepare =>
  async () =>
    call;

async function aWaitingRun({ portal }: Bench) {
  return untilWaiting(portal, await launch(portal, HOLD, 'petra'));
}

async function aFailedRun({ portal }: Bench) {
  const body = { ...HOLD, pipeline: { name: 'wide' } };
  const path = await launch(portal, body, 'petra');
  return { path, run: await untilEnded(portal, path) };
}

async function aCron({ portal, store }: Bench, command?: string) {
  const path = { ...CRON, name: newName('sync') };
  await addCronWorkflow(store, path, command);
  await portal.until('getJob', { path });
  return path;
}

async function aSchedule({ portal }: Bench) {
  const name = newName('yearly');
  const { uid } = await portal.call<{ uid: string }>('createSchedule', {
    body: { launch: { ...REFUNDS, name }, timing: YEARLY },
  });
  await portal.until('getSchedule', { path: { name } });
  return { path: { name }, query: { uid } };
}

async function aBatch({ portal }: Bench) {
  return portal.call<{ id: string }>('createBatch', {
    as: 'rita',
    body: BATCH,
  });
}

function aStopRequest(): Call {
  const scope = { ...JOBS, pipeline: 'smoke-test' };
  return { body: { scope, reason: newName('drill') } };
}

async function aStop({ portal }: Bench) {
  return portal.call<{ id: string }>('createEmergencyStop', aStopRequest());
}

async function anEnvironmentCopy({ portal, store }: Bench) {
  const path = { namespace: newName('team-spare') };
  await addOutdatedCopy(store, ENVIRONMENT.namespace, path.namespace);
  await portal.until('getEnvironment', { path });
  return path;
}

async function withVersion({ portal }: Bench, body: object): Promise<Call> {
  const path = { name: 'refunds' };
  const { version } = await portal.call<{ version: string }>('getPolicy', {
    path,
  });
  return { path, body: { ...body, version } };
}

/** A gate that Petra has approved on its page, so that she is offered a rule. */
async function aDecidedGate({ portal }: Bench) {
  const run = await ask(portal, aRequest('Refund', 20));
  const { gate } = await approve(portal, run);
  return { workflowUid: gate.workflowUid, nodeId: gate.nodeId };
}

async function aRuleOffer(bench: Bench): Promise<Call> {
  const body = { ...(await aDecidedGate(bench)), actionId: 'a' };
  const { id } = await bench.portal.call<{ id: string }>('previewRule', {
    path: APPROVALS,
    body,
  });
  return { path: APPROVALS, body: { ...body, id } };
}

/** The requests that need something new each time, by `operationId`. */
export const WRITES: Record<string, Prepare> = {
  createWorkload: just({ body: HOLD }),
  decideGate: async bench => {
    const path = await aWaitingRun(bench);
    return { as: 'adam', path, body: anApproval(path) };
  },
  remindApprovers: async bench => ({ path: await aWaitingRun(bench) }),
  stopRun: async bench => ({
    path: await aWaitingRun(bench),
    body: { attempt: 1, strategy: 'Stop' },
  }),
  runAgain: async bench => {
    const { path, run } = await aFailedRun(bench);
    return { path, body: aRerun(run) };
  },
  retryRun: async bench => ({
    path: (await aFailedRun(bench)).path,
    body: { attempt: 1 },
  }),
  deleteWorkload: async bench => {
    const { path, run } = await aFailedRun(bench);
    return { path, query: { uid: run.uid } };
  },
  requestApproval: just({ as: 'rita', body: aRequest('Refund', 900) }),
  withdrawApproval: async ({ portal }) => ({
    as: 'rita',
    path: { id: (await ask(portal, aRequest('Refund', 900))).name },
  }),

  createSchedule: async () => ({
    body: { launch: { ...REFUNDS, name: newName('yearly') }, timing: YEARLY },
  }),
  changeSchedule: async bench => ({
    ...(await aSchedule(bench)),
    body: { generation: 1, timing: { schedule: '0 4 1 1 *' } },
  }),
  runSchedule: async bench => ({
    ...(await aSchedule(bench)),
    body: { generation: 1 },
  }),
  deleteSchedule: aSchedule,
  runCronWorkflow: async bench => ({ path: await aCron(bench) }),
  setCronWorkflowSuspension: async bench => ({
    path: await aCron(bench),
    body: { suspend: true },
  }),
  backfillCronWorkflow: async bench => ({
    path: await aCron(bench),
    body: { times: TIMES },
  }),
  stopCronWorkflowBackfill: async bench => {
    const path = await aCron(bench, 'sleep 2');
    const { id } = await bench.portal.call<{ id: string }>(
      'backfillCronWorkflow',
      { path, body: { times: TIMES } },
    );
    return { path: { ...path, id } };
  },

  createEmergencyStop: async () => aStopRequest(),
  listStoppedWorkloads: async bench => ({ path: await aStop(bench) }),
  listHeldApprovals: async bench => ({ path: await aStop(bench) }),
  revokeHeldApprovals: async bench => ({
    path: await aStop(bench),
    body: { allNotReceived: true },
  }),
  releaseEmergencyStop: async bench => ({ path: await aStop(bench) }),

  putPolicy: bench => withVersion(bench, POLICY),
  confirmPolicy: bench => withVersion(bench, {}),
  getOffer: async bench => ({
    path: APPROVALS,
    query: await aDecidedGate(bench),
  }),
  previewRule: async bench => ({
    path: APPROVALS,
    body: { ...(await aDecidedGate(bench)), actionId: 'a' },
  }),

  createArgoNamespace: async () => ({
    body: { namespace: newName('jobs'), title: 'New', owner: 'platform' },
  }),
  applyManifests: async bench => ({
    body: { manifests: listManifests(bench, newName('team-applied')) },
  }),
  deleteEnvironment: async bench => ({ path: await anEnvironmentCopy(bench) }),
};

/** These start pods or change what later requests see, so they run once. */
export const SINGLE_WRITES: Record<string, Prepare> = {
  takeOffer: aRuleOffer,
  changeRule: async ({ portal }) => {
    const { teamRules } = await portal.call<PipelineRules>('getRules', {
      path: APPROVALS,
    });
    const body = { rule: teamRules[0]?.name, change: 'remove' };
    return { path: APPROVALS, body };
  },
  dismissJobFailures: async ({ portal, store }) => {
    const [name, template] = [newName('failed'), 'smoke-test'];
    await addRun(store, { ...JOBS, name }, { template, phase: 'Failed' });
    const { items } = await portal.until<WorkloadPage>(
      'listWorkloads',
      { query: { ...JOBS, archived: true, q: name } },
      ({ total }) => total > 0,
    );
    const path = { ...JOBS, kind: 'Template', name: template };
    await portal.until<JobView>('getJob', { path }, job =>
      JSON.stringify(job).includes(name),
    );
    return { path, body: { runs: items.map(run => run.name) } };
  },
  deletePipeline: async ({ portal }) => {
    const name = newName('spare');
    await portal.runTemplate('new-pipeline', aPipelineForm(name));
    return { path: { ...ENVIRONMENT, name } };
  },
  prepareEnvironment: just({ path: ENVIRONMENT }),
  startEnvironmentTrial: just({ path: DEMO }),
  createBatch: just({ as: 'rita', body: BATCH }),
  getBatch: async bench => ({ as: 'rita', path: await aBatch(bench) }),
  remindBatchApprovers: async bench => ({
    as: 'rita',
    path: await aBatch(bench),
  }),
  runBatchTargets: async bench => ({
    as: 'rita',
    path: await aBatch(bench),
    body: { targets: BATCH.targets.slice(1) },
  }),
  controlBatch: async bench => ({
    as: 'rita',
    path: { ...(await aBatch(bench)), action: 'stop' },
  }),
};

/** Releases the stops of a case, because an owner can have only ten of a scope. */
export async function releaseStops({ portal }: Bench): Promise<void> {
  const { items } = await portal.call<{
    items: Array<{ id: string; releasedAt?: string }>;
  }>('listEmergencyStops');
  for (const path of items.filter(({ releasedAt }) => !releasedAt))
    await portal.request('releaseEmergencyStop', { path });
}
