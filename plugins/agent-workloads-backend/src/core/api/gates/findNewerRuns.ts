import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  listGateTraits,
  mayBeSameStep,
  mayHideSimilar,
  selectSimilar,
} from '../../domain/gate/gateTraits';
import { describeNewerGate } from '../../domain/gate/newerRuns';
import type { GateOutline } from '../../policy/GateEvaluationStore';
import type { AttemptRecord } from '../../storage/history/History';
import type { ReadContext } from '../artifacts/readArtifacts';
import type { AttemptSnapshot } from '../read/AttemptReader';
import type { LiveWorkload } from '../read/LiveWorkloads';
import type { GateServices } from './services';

/** Of the runs that passed the gate, and of those that wait. */
const MAX_RUNS = 3;
/** A candidate may be an older run, a stopped one, or another item of a loop. */
const MAX_READS = 20;
/** A retry can stand for all gates of a long loop. */
const MAX_OWN_GATES = 32;

export interface NewerRunSearch {
  live: LiveWorkload;
  snapshot: AttemptSnapshot;
  gate: WorkloadGate;
  /** When the run's values first started. */
  createdAt: string;
}

export interface FoundRun {
  record: AttemptRecord;
  gate: NonNullable<ReturnType<typeof describeNewerGate>>;
  /** The same gate in the run that was searched for. */
  ownGateId: string;
  traits: string[];
}

/** The newer runs that wait at a gate, or else that passed it. For a retry, that includes the gates that it stands for. */
export async function findNewerRuns(
  context: ReadContext<GateServices>,
  { live, snapshot, gate, createdAt }: NewerRunSearch,
  isOpen: boolean,
): Promise<{ runs: FoundRun[]; isIncomplete: boolean }> {
  const { gates, isCut } = await context.gateEvaluations.listOpenedSince(
    live.clusterUid,
    {
      namespace: live.resource.namespace,
      pipeline: live.spec.orchestration.workflowTemplateRef.name,
    },
    {
      since: createdAt,
      isOpen,
      exceptWorkloadUid: live.attempt > 1 ? live.uid : undefined,
    },
  );
  const { workflowName = '', nodes } = snapshot.view;
  const passed = snapshot.listPassedGates?.(gate.nodeId) ?? [];
  const ownIds = [gate.nodeId, ...passed.slice(-MAX_OWN_GATES)];
  const ownRun = { workflowName, trace: snapshot.files?.trace };
  const own = new Set(
    ownIds.flatMap(nodeId => listGateTraits(ownRun, { ...gate, nodeId })),
  );
  const others = gates.filter(
    ({ workflowUid, traits }) =>
      workflowUid !== gate.workflowUid && mayBeSameStep(own, traits),
  );
  const candidates = [
    ...Map.groupBy(others, ({ workflowUid }) => workflowUid).values(),
  ].flatMap(same =>
    same.slice(0, 1).map(latest => ({
      ...latest,
      traits: same.flatMap(({ traits }) => traits),
    })),
  );
  const chosen = selectSimilar(own, candidates, MAX_READS);
  const records = await Promise.all(
    chosen.map(candidate => readAttempt(context, live, candidate)),
  );

  const compare = (record: AttemptRecord): FoundRun[] => {
    const matches = ownIds.flatMap(nodeId => {
      const ownGate = { nodeId, nodes, workflowName, createdAt };
      const found = describeNewerGate(record, ownGate);
      return found && (found.state === 'Waiting') === isOpen
        ? { gate: found, ownGateId: nodeId }
        : [];
    });
    const run = { workflowName: record.workflow?.name ?? '', ...record };
    const traits = (record.status.gates ?? [])
      .filter(({ nodeId }) => matches.some(each => each.gate.nodeId === nodeId))
      .flatMap(each => listGateTraits(run, { ...each, ...each.revision }));
    return matches.slice(-1).map(last => ({ ...last, record, traits }));
  };
  const found = records
    // The old gates of the run's own attempts don't name their workload.
    .flatMap(record =>
      record && record.workloadUid !== live.uid ? compare(record) : [],
    )
    .sort((a, b) => b.gate.createdAt.localeCompare(a.gate.createdAt));
  const runs = selectSimilar(own, found, MAX_RUNS);
  const leftOut = [
    ...candidates.filter(each => !records[chosen.indexOf(each)]),
    ...found.filter(each => !runs.includes(each)),
  ];
  return {
    runs,
    isIncomplete:
      isCut ||
      (passed.length > MAX_OWN_GATES && candidates.length > 0) ||
      mayHideSimilar(own, runs, leftOut),
  };
}

async function readAttempt(
  { gateEvaluations, history, liveWorkloads }: ReadContext<GateServices>,
  { clusterUid, resource }: LiveWorkload,
  gate: GateOutline,
): Promise<AttemptRecord | undefined> {
  const recorded = await gateEvaluations.getRecorded(gate);
  if (!recorded) return undefined;
  const { name } = recorded.input.workload;
  const { attempt } = recorded.input.gate;
  const workloadUid =
    recorded.workloadUid ?? liveWorkloads.find({ ...resource, name })?.uid;
  return workloadUid
    ? history.get({ clusterUid, workloadUid, attempt })
    : undefined;
}
