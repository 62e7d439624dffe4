import type {
  AgentWorkloadSpec,
  AgentWorkloadStatus,
  NodeView,
  Standing,
  WorkloadGate,
  WorkloadState,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getAttemptBeginning } from '../../domain/workload/getAttemptBeginning';
import { computeStanding } from '../../domain/workload/standing';
import type { WorkloadSeals } from '../../domain/workload/seals/WorkloadSeals';
import type { AttemptKey, AttemptRecord } from '../../storage/history/History';
import { listRecordReaders } from '../../storage/history/readersColumn';
import { getPrivateKind } from '../../domain/workload/runReaders';
import type { ClusterStore } from '../../kube/ClusterStore';
import type { WorkloadResource } from '../permissions/resource';
import type { Workflow } from '../../domain/argo/types';
import { type RunKind, getArchivedKind } from '../../domain/run/runKind';
import type { Trigger } from '../../domain/run/triggerLabels';
import type { Connection } from '../../domain/pipeline/connected/Connection';

/** A gate. `trusted` has only what the backend recorded; it is missing if the gate was forged. */
export interface GateSnapshot {
  gate: WorkloadGate;
  trusted?: WorkloadGate;
}

/** One workload, live or archived, as input for the views. It is the same for all callers. */
export interface WorkloadSnapshot {
  resource: WorkloadResource;
  uid: string;
  kind: RunKind;
  createdAt: string;
  /** When the current attempt began. Lists date and sort by it. */
  beganAt: string;
  attempt: number;
  spec: AgentWorkloadSpec;
  status: AgentWorkloadStatus;
  state: WorkloadState;
  /** What people should see instead of the state. */
  standing?: Standing;
  /** Always empty for archived workloads. */
  openGates: readonly GateSnapshot[];
  /** All gates of the attempt. Lazy, so that lists don't pay for verifying their seals. */
  gates(): GateSnapshot[];
  /** Ref of the catalog entity that the run works on. Lazy, because it can depend on a pipeline that is read later. */
  target?(): string | undefined;
  batch?: string;
  /** Of a live workload. Decisions add those of `findAuthors`. */
  authors?: readonly string[];
  schedule?: string;
  isRunNow?: true;
  /** The time that the run is for, in UTC. */
  scheduledTime?: string;
  /** Of its CronWorkflow or schedule. */
  timeZone?: string;
  /** What started an outside run, and who. Both come from Argo's labels. */
  trigger?: Trigger;
  submitter?: string;
  /** Of a CronWorkflow's run. Lets a folded row count the ended runs, whose Workflows aren't cached. */
  recordedKubernetesId?: string;
  /** What approvers wrote when they sent the workload back. */
  feedback?: string;
  /** The attempt that somebody has asked for. */
  nextAttempt?: number;
  archived: boolean;
  /** True if the current attempt must end early. */
  stopping: boolean;
  clusterUid: string;
  workflow?: Workflow;
  /** Of a live workload. Tells which of its `suspend` steps are gates. */
  connection?: Connection;
  /** The steps of the attempt, for when Argo no longer has the Workflow. */
  archivedNodes?: readonly NodeView[];
  /** The cluster of a live workload. Says whether the backend may write there. */
  store?: ClusterStore;
  /** Of an archived attempt that hasn't ended: why the backend doesn't follow it. */
  unfollowedReason?: string;
}

/** Compares times as text: `since` must have the format of the API server. */
export function hasEndedSince(
  { status }: WorkloadSnapshot,
  since: string,
): boolean {
  return status.finishedAt !== undefined && status.finishedAt >= since;
}

export function toAttemptKey({
  clusterUid,
  uid,
  attempt,
}: WorkloadSnapshot): AttemptKey {
  return { clusterUid, workloadUid: uid, attempt };
}

export function toArchivedSnapshot(
  record: AttemptRecord,
  seals: WorkloadSeals,
): WorkloadSnapshot {
  const { attempt } = record;
  const status = {
    ...record.status,
    phase: record.phase,
    startedAt: record.startedAt,
    finishedAt: record.finishedAt,
  };
  const { requests } = seals.readRequests(status);
  return {
    resource: toArchivedResource(record),
    uid: record.workloadUid,
    kind: getArchivedKind(record),
    createdAt: record.createdAt,
    beganAt: getAttemptBeginning(record),
    attempt,
    spec: record.spec,
    status,
    ...computeStanding(status),
    openGates: [],
    gates: () => toGateSnapshots(status, seals),
    feedback: requests.find(request => request.attempt === attempt)?.feedback,
    target: () => record.target,
    batch: record.batch,
    schedule: record.schedule,
    isRunNow: record.isRunNow,
    scheduledTime: record.scheduledTime,
    timeZone: record.timeZone,
    trigger: record.trigger,
    submitter: record.submitter,
    archived: true,
    archivedNodes: record.nodes,
    stopping: false,
    clusterUid: record.clusterUid,
  };
}

export function toGateSnapshots(
  { gates = [] }: AgentWorkloadStatus,
  seals: WorkloadSeals,
): GateSnapshot[] {
  return gates.map(gate => ({ gate, trusted: seals.getTrustedGate(gate) }));
}

/** An archived attempt for the permission framework. */
export function toArchivedResource(record: AttemptRecord): WorkloadResource {
  const { cluster, namespace, name, owner, requester } = record;
  return {
    cluster,
    namespace,
    name,
    owner,
    requester,
    pipeline: record.pipeline.name,
    privateKind: getPrivateKind(getArchivedKind(record), record.spec),
    readers: listRecordReaders(record),
    createdAt: record.createdAt,
  };
}
