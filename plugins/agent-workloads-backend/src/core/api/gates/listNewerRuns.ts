import {
  agentWorkloadArtifactReadPermission,
  agentWorkloadReadPermission,
  type GateDossier,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  describeNewerGate,
  listDifferences,
} from '../../domain/gate/newerRuns';
import type { AttemptRecord } from '../../storage/history/History';
import type { ReadContext } from '../artifacts/readArtifacts';
import { type GateValues, showGateValues } from '../artifacts/showGateValues';
import { getAttemptMask } from '../masking/createRunMask';
import type { AttemptSnapshot } from '../workloads/AttemptReader';
import { groupBy } from '../../domain/groupBy';
import { type GateEvaluationStore } from '../../policy/GateEvaluationStore';
import { type LiveWorkload } from '../workloads/LiveWorkloads';

type NewerRun = NonNullable<
  NonNullable<GateDossier['context']>['newerRuns']
>[number];

type Candidate = Awaited<
  ReturnType<GateEvaluationStore['listOpenedSince']>
>[number];

/** Of the runs that passed the gate, and of those that wait. */
const MAX_RUNS = 3;
/** A candidate may be an older run, a stopped one, or another gate of the same name. */
const MAX_READS = 20;

/**
 * The newer runs of a team's pipeline that passed a waiting gate or wait at it too. Those that passed come first, and
 * then the most similar, so that runs for other stages don't hide the one that replaces this one.
 */
export async function listNewerRuns(
  context: ReadContext,
  {
    snapshot,
    gate,
    values,
  }: { snapshot: AttemptSnapshot; gate: WorkloadGate; values: GateValues },
): Promise<NewerRun[]> {
  const own = context.liveWorkloads.find(snapshot.resource);
  const workflow = own?.status.argoWorkflow;
  if (!own?.kind.usesConnection || !workflow?.createdAt) return [];
  const { name: workflowName, createdAt } = workflow;
  const records = await listCandidateRecords(context, own, gate, createdAt);
  if (records.length === 0) return [];
  const unmasked = (attempt: AttemptSnapshot, nodeId: string) =>
    showGateValues(attempt, nodeId, text => text);
  // Outputs differ in most runs, so they say nothing about which run replaces this one.
  const ownValues = { ...unmasked(snapshot, gate.nodeId), outputs: [] };
  const ownGate = {
    nodeId: gate.nodeId,
    nodes: snapshot.view.nodes,
    workflowName,
    createdAt,
  };
  const ranked = records
    .flatMap(record => {
      const run = describeNewerGate(record, ownGate);
      if (!run) return [];
      const attempt = context.attempts.fromRecord(record);
      const distance = listDifferences(
        ownValues,
        unmasked(attempt, run.nodeId),
      ).length;
      return { run, attempt, distance };
    })
    .sort(
      (a, b) =>
        a.distance - b.distance ||
        b.run.createdAt.localeCompare(a.run.createdAt),
    );
  // A run that passed the gate and waits at it again after a retry is in both lists, but only once in each.
  const shown = [false, true].flatMap(isWaiting =>
    listFirstOfEach(
      ranked.filter(({ run }) => (run.state === 'Waiting') === isWaiting),
      ({ attempt }) => attempt.workloadUid,
    ).slice(0, MAX_RUNS),
  );
  const { readable, permitted } = await context.permissions.authorize(
    context.credentials,
    {
      readable: agentWorkloadReadPermission,
      permitted: agentWorkloadArtifactReadPermission,
    },
  );
  return Promise.all(
    shown.map(async ({ run: { nodeId, ...run }, attempt }) => {
      const { resource, view, workloadUid: uid } = attempt;
      if (!readable.includes(resource)) return run;
      const link = { name: resource.name, uid, attempt: view.attempt, nodeId };
      const named = { ...run, ...link, workflowName: view.workflowName };
      if (!permitted.includes(resource)) return named;
      const mask = await getAttemptMask(context, attempt);
      const theirs = showGateValues(attempt, nodeId, mask);
      return { ...named, differences: listDifferences(values, theirs) };
    }),
  );
}

/** Of each other run, the last attempts that passed a gate of this name, and that wait at one, since this run began. */
async function listCandidateRecords(
  { gateEvaluations, history, liveWorkloads }: ReadContext,
  { clusterUid, resource, spec }: LiveWorkload,
  gate: WorkloadGate,
  since: string,
): Promise<AttemptRecord[]> {
  const pipeline = spec.orchestration.workflowTemplateRef.name;
  const candidates = await gateEvaluations.listOpenedSince(
    clusterUid,
    { namespace: resource.namespace, pipeline },
    since,
  );
  const others = candidates.filter(
    ({ input, workflowUid }) =>
      workflowUid !== gate.workflowUid &&
      withoutItem(input.gate.name) === withoutItem(gate.name),
  );
  const read = async ({ workloadUid, input }: Candidate) => {
    const { name } = input.workload;
    const uid = workloadUid ?? liveWorkloads.find({ ...resource, name })?.uid;
    const { attempt } = input.gate;
    return uid
      ? history.get({ clusterUid, workloadUid: uid, attempt })
      : undefined;
  };
  const latest = [false, true].flatMap(isOpen =>
    listFirstOfEach(
      others.filter(each => each.isOpen === isOpen),
      each => each.workflowUid,
    ).slice(0, MAX_READS),
  );
  const records = await Promise.all(latest.map(read));
  return listFirstOfEach(
    records.flatMap(record => record ?? []),
    ({ workloadUid, attempt }) => `${workloadUid}/${attempt}`,
  );
}

function listFirstOfEach<T>(
  items: readonly T[],
  getKey: (item: T) => string,
): T[] {
  return [...groupBy(items, getKey).values()].flatMap(same => same.slice(0, 1));
}

function withoutItem(gateName: string): string {
  return gateName.replace(/\(.*/s, '');
}
