import {
  LABELS,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Workflow } from '../../domain/argo/types';
import { getOriginalAttempt } from '../../domain/run/attempts';
import { withoutPinnedImages } from '../../domain/run/pinnedImages';
import { RUN_KINDS } from '../../domain/run/runKind';
import { listRunParameters } from '../../domain/run/runParameters';
import type {
  AttemptHistory,
  KnownAttempt,
} from '../../domain/workload/lineage';
import { readScheduleAuthors } from '../../domain/workload/scheduleAuthors';
import type { WorkloadSeals } from '../../domain/workload/seals/WorkloadSeals';
import { applyRunChanges } from '../../domain/workload/spec';
import type { ClusterStore } from '../../kube/ClusterStore';
import { listByLabel } from '../../kube/listByLabel';
import { getConnection } from '../../kube/namespaces/getConnection';
import type { AttemptBrief } from './attemptBrief';
import { getArchivedParameters } from './records';

/**
 * Collects what is known of a workload's attempts. The archive comes first, because only the backend writes to it.
 * Workflows make up for rows that an earlier release wrote, or that a database restore lost. The workload's own requests
 * make up for attempts that never started. `from` leaves out the attempts before it.
 */
export function readAttemptHistory(
  {
    store,
    stored,
    seals,
  }: { store: ClusterStore; stored: AgentWorkload; seals: WorkloadSeals },
  records: readonly AttemptBrief[],
  from = 1,
): AttemptHistory {
  const { namespace, uid, creationTimestamp } = stored.metadata;
  const archived = new Map(records.map(record => [record.attempt, record]));
  const workflows = listByLabel(store.workflows, {
    namespace,
    label: LABELS.workloadUid,
    value: uid,
  }).flatMap(workflow => {
    const attempt = Number(workflow.metadata.labels?.[LABELS.attempt]);
    const record = archived.get(attempt);
    const isWhole = record?.workflow && record.parameters && !record.isRebuilt;
    if (attempt < from || isWhole) return [];
    const known = readStartedAttempt(workflow, attempt, seals);
    if (!known || !record?.workflow) return known ?? [];
    if (record.isRebuilt)
      return { ...known, parameters: record.parameters ?? known.parameters };
    const recorded = toKnownAttempt(record);
    return { ...recorded, parameters: known.parameters ?? recorded.parameters };
  });
  const byNumber = new Map(
    [
      ...listRequestedAttempts(stored, seals),
      ...records
        // Such a record has only the workload's spec from the time of the rebuild.
        .filter(record => !record.hasLostDetails || record.parameters)
        .map(toKnownAttempt),
      ...workflows,
    ].map(known => [known.attempt, known]),
  );
  return {
    attempts: [...byNumber.values()]
      .filter(({ attempt }) => attempt >= from)
      .sort((a, b) => b.attempt - a.attempt),
    createdAt: creationTimestamp,
    isConnected: getConnection(store, namespace) !== undefined,
    scheduled: readScheduleAuthors(stored.metadata),
  };
}

/** A rebuilt record's status has no seal, so it can neither drop an author nor shorten the search for newer runs. */
export function toKnownAttempt(record: AttemptBrief): KnownAttempt {
  const { attempt, spec, requester, status, lineage, isRebuilt } = record;
  const isRetry =
    !isRebuilt && getOriginalAttempt({ ...status, attempt }) < attempt;
  const createdAt =
    (!isRebuilt && status.argoWorkflow?.createdAt) || record.createdAt;
  return {
    attempt,
    spec,
    requester,
    isRetry,
    lineage,
    isCompleted: !isRebuilt && record.phase === 'Completed',
    hasStarted: record.workflow !== undefined,
    parameters: getArchivedParameters(record),
    // A retry keeps the Workflow of an earlier attempt.
    beganAt: (isRetry && record.startedAt) || createdAt,
  };
}

/** Undefined unless the backend sealed the Workflow's start. Its phase has no seal, so it never counts as completed. */
function readStartedAttempt(
  workflow: Workflow,
  attempt: number,
  seals: WorkloadSeals,
): KnownAttempt | undefined {
  const start = seals.readStart(workflow, attempt);
  return (
    start && {
      attempt,
      spec: start.spec,
      parameters: listRunParameters(
        withoutPinnedImages(workflow, RUN_KINDS[start.kind ?? 'environment']),
      ),
      requester: start.terms.requester,
      isRetry: Boolean(start.suspension?.retry),
      hasStarted: true,
      beganAt: workflow.metadata.creationTimestamp,
      lineage: start.lineage,
    }
  );
}

/** The launch, and the run requests that the status still has. */
function listRequestedAttempts(
  stored: AgentWorkload,
  seals: WorkloadSeals,
): KnownAttempt[] {
  const verified = seals.readRequests(stored.status);
  const at = stored.metadata.creationTimestamp;
  return [{ attempt: 1, changes: undefined, at }, ...verified.requests].map(
    ({ attempt, changes, at: beganAt }) => {
      const requester = seals.getRequester(stored, attempt, verified);
      return {
        attempt,
        beganAt,
        spec: applyRunChanges(stored.spec, changes),
        ...(requester.kind === 'known' && { requester: requester.by }),
      };
    },
  );
}
