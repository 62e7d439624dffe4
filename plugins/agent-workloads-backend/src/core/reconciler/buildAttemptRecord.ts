import type { AgentWorkloadStatus } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isFinalPhase } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { toKubeTimestamp } from '../domain/time';
import type { ObservedWorkload } from '../domain/workload/observed';
import { getRunScope } from '../domain/run/scope';
import type { AttemptRecord } from '../storage/history/History';

/**
 * Builds the archive's record of an attempt, with everything that the portal shows. If the pass can't read the run or
 * its environment, keeps the stored values.
 */
export function buildAttemptRecord(
  o: ObservedWorkload,
  status: AgentWorkloadStatus,
  before: AttemptRecord | undefined,
): AttemptRecord {
  const { metadata } = o.workload;
  const { spec } = o;
  const { jobId, prefix } = getRunScope({ metadata, spec });
  const { name, kind } = spec.orchestration.workflowTemplateRef;
  const phase = status.phase ?? 'Pending';
  const ended = isFinalPhase(phase);
  const seen = o.run?.nodesProblem === undefined ? o.run : undefined;
  return {
    cluster: o.cluster,
    clusterUid: o.seals.place.clusterUid,
    workloadUid: metadata.uid,
    attempt: o.attempt,
    namespace: metadata.namespace,
    name: metadata.name,
    owner: spec.owner,
    requester: o.requester.kind === 'known' ? o.requester.by : undefined,
    pipeline: { name, kind: kind ?? 'WorkflowTemplate' },
    phase,
    ended,
    createdAt: metadata.creationTimestamp,
    startedAt: status.startedAt,
    // A run that was deleted while it ran has no end time. Without one, the archive would never prune the attempt.
    finishedAt:
      status.finishedAt ?? (ended ? toKubeTimestamp(o.now) : undefined),
    jobId,
    prefix,
    bucket: o.environment?.bucket ?? before?.bucket,
    workflow: status.argoWorkflow && {
      name: status.argoWorkflow.name,
      uid: status.argoWorkflow.uid,
    },
    spec,
    status,
    nodes: seen?.graph ?? before?.nodes ?? [],
    artifacts: seen?.artifacts ?? before?.artifacts ?? [],
  };
}
