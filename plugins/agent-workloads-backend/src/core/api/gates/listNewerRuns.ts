import {
  agentWorkloadArtifactReadPermission,
  agentWorkloadReadPermission,
  type GateDossier,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  describeNewerGate,
  listDifferences,
  toGatePath,
} from '../../domain/gate/newerRuns';
import type { AttemptRecord } from '../../storage/history/History';
import type { ReadContext } from '../artifacts/readArtifacts';
import { type GateValues, showGateValues } from '../artifacts/showGateValues';
import { getAttemptMask } from '../masking/createRunMask';
import type { AttemptSnapshot } from '../workloads/AttemptReader';

type NewerRun = NonNullable<
  NonNullable<GateDossier['context']>['newerRuns']
>[number];

/** Of the runs that passed the gate, and of those that wait. */
const MAX_RUNS = 3;
/** A candidate may be an older run, a stopped one, or another gate of the same name. */
const MAX_READS = 20;

/** The newer runs of a team's pipeline that passed a waiting gate or wait at it too, those that passed first. */
export async function listNewerRuns(
  context: ReadContext,
  {
    snapshot,
    gate,
    values,
  }: {
    snapshot: AttemptSnapshot;
    gate: WorkloadGate;
    values: GateValues;
  },
): Promise<NewerRun[]> {
  const { liveWorkloads, gateEvaluations, history } = context;
  const own = liveWorkloads.find(snapshot.resource);
  const createdAt = own?.status.argoWorkflow?.createdAt;
  const node = snapshot.view.nodes.find(({ id }) => id === gate.nodeId);
  if (!own?.kind.usesConnection || !createdAt || !node) return [];
  const path = toGatePath(snapshot.view.workflowName ?? '', node.name);
  const { clusterUid, resource } = own;
  const candidates = await gateEvaluations.listOpenedSince(
    clusterUid,
    {
      namespace: resource.namespace,
      pipeline: own.spec.orchestration.workflowTemplateRef.name,
    },
    createdAt,
  );
  const others = candidates.filter(
    ({ input, workflowUid }) =>
      workflowUid !== gate.workflowUid &&
      withoutItem(input.gate.name) === withoutItem(gate.name),
  );
  const read = async (isOpen: boolean) => {
    const records = await Promise.all(
      others
        .filter(candidate => candidate.isOpen === isOpen)
        .slice(0, MAX_READS)
        .map(({ workloadUid, input }) => {
          const { name } = input.workload;
          const uid =
            workloadUid ?? liveWorkloads.find({ ...resource, name })?.uid;
          const { attempt } = input.gate;
          return uid
            ? history.get({ clusterUid, workloadUid: uid, attempt })
            : undefined;
        }),
    );
    const byWorkflow = new Map(
      records.map(record => [record?.workflow?.uid, record]),
    );
    return [...byWorkflow.values()]
      .flatMap(record => {
        const newer = record && describeNewerGate(record, { path, createdAt });
        return record && newer && (newer.state === 'Waiting') === isOpen
          ? { record, ...newer }
          : [];
      })
      .sort((a, b) => b.createdAt.localeCompare(a.createdAt))
      .slice(0, MAX_RUNS);
  };
  const found = [...(await read(false)), ...(await read(true))];
  if (found.length === 0) return [];
  const { readable, permitted } = await context.permissions.authorize(
    context.credentials,
    {
      readable: agentWorkloadReadPermission,
      permitted: agentWorkloadArtifactReadPermission,
    },
  );
  return Promise.all(
    found.map(async ({ record, nodeId, ...run }) => {
      const other = context.attempts.fromRecord(record);
      if (!readable.includes(other.resource)) return run;
      const named = { ...run, ...toRunLink(record), nodeId };
      if (!permitted.includes(other.resource)) return named;
      const mask = await getAttemptMask(context, other);
      const differences = listDifferences(
        values,
        showGateValues(other, nodeId, mask),
      );
      return { ...named, differences };
    }),
  );
}

function withoutItem(gateName: string): string {
  return gateName.replace(/\(.*/s, '');
}

function toRunLink({
  name,
  workloadUid: uid,
  attempt,
  workflow,
}: AttemptRecord): Partial<NewerRun> {
  return { name, uid, attempt, workflowName: workflow?.name };
}
