import {
  LABELS,
  type AgentWorkload,
  runPrefix,
  isFinalPhase,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Workflow, WorkflowTemplate } from '../domain/argo/types';
import { getWorkflowNames } from '../domain/run/workflowNames';
import type {
  AttemptStart,
  WorkloadSeals,
} from '../domain/workload/seals/WorkloadSeals';
import type { ClusterStore, ObjectRef } from '../kube/ClusterStore';
import { listByLabel } from '../kube/listByLabel';
import { readWorkflow } from '../domain/run/readWorkflow';
import { type Run } from '../domain/run/Run';
import { getRunScope } from '../domain/run/scope';
import { getRequestKey } from '../domain/run/requestKey';
import type { Connection } from '../domain/pipeline/connected/Connection';
import type { RunKind } from '../domain/run/runKind';
import type { Pauses } from '../domain/run/suspend/trackPauses';
import { readSuspension } from '../domain/run/start/suspension';

/** The Workflow of an attempt. */
export interface FoundRun {
  /** Absent if there is none, or if it is not this workload's. */
  workflow?: Workflow;
  /** The spec and terms that it started with. Absent without a valid seal. */
  start?: AttemptStart;
  /** Set to the attempt's name if a Workflow of another owner has it. */
  takenName?: string;
}

/** Finds the Workflow of an attempt, and proves that it is this workload's. */
export async function findRun(
  store: ClusterStore,
  workload: AgentWorkload,
  seals: WorkloadSeals,
  { attempt, original = attempt }: { attempt: number; original?: number },
): Promise<FoundRun> {
  const recorded = getRecordedWorkflowUid(workload, attempt);
  const workflow = await getAttemptWorkflow(store, workload, attempt, original);
  const start = workflow && seals.readStart(workflow, attempt);
  // People who edit Workflows can change the owner. Only the uid in the status or a seal proves whose run it is.
  const isOwned =
    recorded === undefined
      ? start !== undefined
      : workflow?.metadata.uid === recorded;
  return isOwned ? { workflow, start } : { takenName: workflow?.metadata.name };
}

/** Finds the attempt that a retry has begun. Only the Workflow records it. */
export function findRetriedAttempt(
  store: ClusterStore,
  { status = {} }: AgentWorkload,
  seals: WorkloadSeals,
): number | undefined {
  const { argoWorkflow, attempt = 1, phase } = status;
  const workflow =
    argoWorkflow && isFinalPhase(phase)
      ? store.workflows.get(argoWorkflow)
      : undefined;
  if (!workflow || workflow.metadata.uid !== argoWorkflow?.uid)
    return undefined;
  const next = readSuspension(workflow)?.attempt ?? 0;
  return next > attempt && seals.readStart(workflow, next)?.suspension?.retry
    ? next
    : undefined;
}

/**
 * Finds the attempt of a Workflow that is not in the status yet, because the reconcile that created it was interrupted.
 * It takes precedence over any attempt requested since.
 */
export function findUnrecordedAttempt(
  store: ClusterStore,
  workload: AgentWorkload,
  seals: WorkloadSeals,
): number | undefined {
  const { status } = workload;
  if (status?.argoWorkflow) return undefined;
  const attempts = listOwnedWorkflows(store, workload)
    .map(workflow => ({
      workflow,
      attempt: Number(workflow.metadata.labels?.[LABELS.attempt]),
    }))
    .filter(
      ({ workflow, attempt }) =>
        attempt >= (status?.attempt ?? 1) &&
        Object.values(getWorkflowNames(workload, attempt)).includes(
          workflow.metadata.name,
        ) &&
        seals.readStart(workflow, attempt),
    )
    .map(({ attempt }) => attempt);
  return attempts.length > 0 ? Math.max(...attempts) : undefined;
}

/** The Workflows with the label of a workload. */
export function listOwnedWorkflows(
  store: ClusterStore,
  { metadata: { namespace, uid } }: AgentWorkload,
): Workflow[] {
  return listByLabel(store.workflows, {
    namespace,
    label: LABELS.workloadUid,
    value: uid,
  });
}

/** The Workflow cache may lag behind the workload cache. If it contradicts the status, read live. */
async function getAttemptWorkflow(
  store: ClusterStore,
  workload: AgentWorkload,
  attempt: number,
  original: number,
): Promise<Workflow | undefined> {
  const ref = locateWorkflow(store, workload, original);
  const cached = store.workflows.get(ref);
  const recordedUid = getRecordedWorkflowUid(workload, attempt);
  const matchesStatus =
    cached &&
    (recordedUid === undefined || cached.metadata.uid === recordedUid) &&
    (attempt === original || readSuspension(cached)?.attempt === attempt);
  if (matchesStatus || (recordedUid === undefined && !cached)) return cached;
  return store.readWorkflow(ref);
}

/**
 * Looks under both names until the status has the Workflow, because an earlier release ignores the stored choice. Any
 * other name in the status is forged, and must not lead to somebody else's Workflow.
 */
function locateWorkflow(
  store: ClusterStore,
  workload: AgentWorkload,
  attempt: number,
): ObjectRef {
  const { namespace } = workload.metadata;
  const { plain, unique } = getWorkflowNames(workload, attempt);
  const recorded = workload.status?.argoWorkflow?.name;
  const isUnique =
    recorded === unique ||
    (recorded !== plain && store.workflows.get({ namespace, name: unique }));
  return { namespace, name: isUnique ? unique : plain };
}

/** The uid of the attempt's Workflow, if an earlier reconcile wrote it to the status. */
function getRecordedWorkflowUid(
  { status }: AgentWorkload,
  attempt: number,
): string | undefined {
  return status?.attempt === attempt ? status.argoWorkflow?.uid : undefined;
}

/** Reads a Workflow. Includes only artifacts of this workload. */
export function readRun(
  workflow: Workflow,
  workload: AgentWorkload,
  template: WorkflowTemplate | undefined,
  context: {
    kind: RunKind;
    connection?: Connection;
    environment?: Readonly<Record<string, string>>;
    attempt?: number;
    pauses?: Pauses;
  },
): Run {
  const { name, uid: workloadUid } = workload.metadata;
  return readWorkflow(workflow, {
    ...context,
    gates: workload.status?.gates,
    template: template?.spec,
    prefix: runPrefix(getRunScope(workload), workflow.metadata.uid),
    request: getRequestKey({ name, workloadUid, spec: workload.spec }),
  });
}
