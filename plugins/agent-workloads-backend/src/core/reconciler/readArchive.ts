import { isDeepStrictEqual } from 'node:util';
import type {
  AgentWorkload,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  mergeStatusDecisions,
  restoreDecisions,
  type RestoredGates,
} from '../domain/gate/restore/restoreDecisions';
import { restoreRevision } from '../domain/workload/gates/restoreRevision';
import type { WorkloadSeals } from '../domain/workload/seals/WorkloadSeals';
import type { AttemptRecord, History } from '../storage/history/History';
import { withArchivedGates } from '../domain/gate/gateWindow';
import type { ObservedWorkload } from '../domain/workload/observed';
import { readNodes } from '../domain/argo/nodes/nodes';
import type { Workflow } from '../domain/argo/types';
import {
  isEndedSuspend,
  trackPauses,
  type Pauses,
} from '../domain/run/suspend/trackPauses';
import type { ReconcilerPorts } from './ports';

/** Limits the length of the parameter that lists consecutive failures. */
const MAX_FAILED_WORKFLOWS = 10;

export type ArchiveReader = Pick<History, 'get'>;

/** Reads each attempt once. Use it for one reconcile, which writes the archive only after its last read. */
export function createArchiveReader(history: History): ArchiveReader {
  const reads = new Map<string, ReturnType<History['get']>>();
  return {
    get(key) {
      const id = `${key.workloadUid} ${key.attempt}`;
      const read = reads.get(id) ?? history.get(key);
      reads.set(id, read);
      return read;
    },
  };
}

/** Uids of the Workflows that failed since the last success, newest first. */
export async function listFailedWorkflowUids(
  history: History,
  { scope }: WorkloadSeals,
  attempt: number,
): Promise<string[]> {
  if (attempt === 1) return [];
  const earlier = await history.listAttemptBriefs(scope);
  const success = earlier.findIndex(({ phase }) => phase === 'Completed');
  return earlier
    .slice(0, success === -1 ? undefined : success)
    .flatMap(({ workflow }) => (workflow ? [workflow.uid] : []))
    .slice(0, MAX_FAILED_WORKFLOWS);
}

/** The attempt before a retry. An outside run's name comes from its Workflow's UID, so a workload that was removed had the same. */
export function findPreviousAttempt(
  { history, store: { clusterUid, name: cluster } }: ReconcilerPorts,
  { metadata: { namespace, name, uid } }: AgentWorkload,
  attempt: number,
): Promise<AttemptRecord | undefined> {
  return attempt > 1
    ? history.get({ clusterUid, workloadUid: uid, attempt: attempt - 1 })
    : history.findByName({ cluster, namespace, name, exceptUid: uid });
}

/** Brings the archived pauses of an attempt up to date. A retry keeps those of the attempt before it. */
export async function readPauses(
  ports: ReconcilerPorts,
  archive: ArchiveReader,
  { status }: Workflow,
  observed: Pick<
    ObservedWorkload,
    'workload' | 'seals' | 'attempt' | 'connection'
  >,
): Promise<{ pauses?: Pauses; hasChanged: boolean }> {
  const { workload, seals, attempt, connection } = observed;
  const reading = readNodes(status);
  const ended =
    'nodes' in reading
      ? Object.values(reading.nodes).filter(isEndedSuspend)
      : undefined;
  const record = await archive.get({ ...seals.scope, attempt });
  const previous =
    record || ended?.length === 0
      ? undefined
      : await findPreviousAttempt(ports, workload, attempt);
  const pauses = trackPauses(
    record
      ? (record.pauses ?? {})
      : previous && { ended: previous.pauses?.ended },
    {
      readOnly: connection?.readOnly,
      ended,
      gateIds: (record?.status.gates ?? []).map(({ nodeId }) => nodeId),
    },
  );
  return { pauses, hasChanged: !isDeepStrictEqual(pauses, record?.pauses) };
}

/** Reads gate records from the status. Restores removed decisions, revisions and old outcomes from the archive. */
export async function readGateRecords(
  archive: ArchiveReader,
  { status }: AgentWorkload,
  seals: WorkloadSeals,
  { attempt, run, kind }: Pick<ObservedWorkload, 'attempt' | 'run' | 'kind'>,
): Promise<RestoredGates & { archived?: WorkloadGate[] }> {
  const gates = status?.gates ?? [];
  const mayHaveGates =
    gates.length > 0 || Boolean(run?.gates.length) || !kind.enforcesLimits;
  if (!mayHaveGates || status?.attempt !== attempt)
    return { gates, restored: [], archiveIsBehind: false };
  const archived = await archive.get({ ...seals.scope, attempt });
  const before = archived?.status.gates ?? [];
  const known = kind.enforcesLimits ? gates : withArchivedGates(gates, before);
  // A former leader can archive a revision after the gate was approved, and that one never applied.
  const ended = new Set(
    run?.gates.filter(({ phase }) => phase !== 'Running').map(({ id }) => id),
  );
  const revised = known.map(gate =>
    ended.has(gate.nodeId) ? gate : restoreRevision(gate, before, seals),
  );
  const restored = restoreDecisions(revised, before, (gate, decision) =>
    seals.hasRecorded(gate, decision),
  );
  return {
    ...restored,
    archiveIsBehind:
      restored.archiveIsBehind ||
      before.some(gate => restoreRevision(gate, gates, seals) !== gate),
    ...(archived?.ended && {
      archived: mergeStatusDecisions(before, restored.gates),
    }),
  };
}
