import type { AgentWorkloadStatus } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  ANNOTATIONS,
  isFinalPhase,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { toKubeTimestamp } from '../domain/time';
import type { ObservedWorkload } from '../domain/workload/observed';
import { getRunScope } from '../domain/run/scope';
import type { AttemptRecord } from '../storage/history/History';
import { listAttemptAuthors } from '../domain/gate/authors';
import { withArchivedGates } from '../domain/gate/gateWindow';
import {
  findScheduledTime,
  readRunNow,
} from '../domain/workload/findScheduledTime';
import { getRunBucket } from '../domain/workload/getRunBucket';
import { describeConnectionChange } from '../domain/run/runKind';
import {
  findSubmitter,
  getRunCreationTime,
} from '../domain/workload/externalRun';
import { listCalledTemplates } from '../domain/argo/nodes/listCalledTemplates';
import { listServiceReaders } from '../domain/workload/runReaders';
import { readTrigger } from '../domain/run/triggerLabels';

/**
 * Builds the archive record of an attempt, with everything that the UI shows. Keeps the stored values if this reconcile
 * can't read the run or its environment.
 */
export function buildAttemptRecord(
  observed: ObservedWorkload,
  status: AgentWorkloadStatus,
  previous: AttemptRecord | undefined,
): AttemptRecord {
  const { metadata } = observed.workload;
  const { spec } = observed;
  const { jobId, prefix } = getRunScope({ metadata, spec });
  const { name, kind } = spec.orchestration.workflowTemplateRef;
  const phase = status.phase ?? 'Pending';
  const ended = isFinalPhase(phase);
  const readableRun =
    observed.run?.nodesProblem === undefined ? observed.run : undefined;
  // Without its connection, a run seems to have no files. The evidence of its earlier gates must stay.
  const evidence = describeConnectionChange(observed)
    ? (previous ?? readableRun)
    : (readableRun ?? previous);
  const isGateless =
    !observed.kind.isLaunched &&
    (observed.connection?.showAllRuns === true ||
      previous?.isGateless === true) &&
    !status.gates?.length;
  // The sealed lineage is gone with the Workflow.
  const lineage = observed.lineage ?? previous?.lineage;
  const authors = listAttemptAuthors({ metadata, status }, lineage ?? previous);
  const readers = listServiceReaders(metadata);
  return {
    cluster: observed.cluster,
    clusterUid: observed.seals.scope.clusterUid,
    workloadUid: metadata.uid,
    attempt: observed.attempt,
    namespace: metadata.namespace,
    name: metadata.name,
    owner: spec.owner,
    requester:
      observed.requester.kind === 'known'
        ? observed.requester.by
        : previous?.requester,
    ...(authors.length > 0 && { authors }),
    ...(readers.length > 0 && { readers }),
    lineage,
    target: observed.target?.entityRef ?? previous?.target,
    repository: observed.target?.repository ?? previous?.repository,
    kubernetesId: (observed.run ?? previous)?.kubernetesId,
    searchTitle: observed.run?.readSearchTitle() ?? previous?.searchTitle,
    batch: metadata.labels?.[LABELS.batch],
    schedule: metadata.labels?.[LABELS.schedule],
    ...readRunNow(metadata),
    scheduledTime: findScheduledTime(
      observed.workload,
      previous?.scheduledTime ?? observed.run?.scheduledTime,
    ),
    timeZone: metadata.annotations?.[ANNOTATIONS.timeZone],
    ...(!observed.kind.isLaunched && {
      trigger: readTrigger(metadata),
      submitter: findSubmitter(observed.workload),
      submission: observed.run?.readSubmission() ?? previous?.submission,
    }),
    ...(isGateless && { isGateless }),
    calledTemplates:
      readableRun && observed.kind.usesConnection
        ? listCalledTemplates(readableRun.nodes)
        : previous?.calledTemplates,
    pipeline: { name, kind: kind ?? 'WorkflowTemplate' },
    phase,
    ended,
    createdAt: getRunCreationTime(observed.workload, status),
    startedAt: status.startedAt,
    // A run that was deleted while it ran has no end time. Without one, the archive would never prune the attempt.
    finishedAt:
      status.finishedAt ?? (ended ? toKubeTimestamp(observed.now) : undefined),
    jobId,
    prefix,
    bucket: getRunBucket(observed) ?? previous?.bucket,
    workflow: status.argoWorkflow && {
      name: status.argoWorkflow.name,
      uid: status.argoWorkflow.uid,
    },
    spec,
    status:
      !observed.kind.enforcesLimits && previous?.status.gates
        ? {
            ...status,
            gates: withArchivedGates(status.gates, previous.status.gates),
          }
        : status,
    nodes: readableRun?.graph ?? previous?.nodes ?? [],
    endedBy: (readableRun ?? previous)?.endedBy,
    pauses: (observed.run ? observed : previous)?.pauses,
    replacedSteps: previous?.replacedSteps,
    artifacts: evidence?.artifacts ?? [],
    // The next attempt repeats them, so a later edit of the Workflow must not replace them.
    parameters:
      (previous?.startedAt ? previous.parameters : undefined) ??
      observed.run?.listParameters() ??
      previous?.parameters,
    outputs: readableRun
      ? readableRun.readOutputs()
      : (previous?.outputs ?? observed.run?.readOutputs()),
    trace:
      evidence?.trace ??
      (observed.kind.usesConnection
        ? { nodes: {}, steps: [], unreadArtifacts: [], isConnected: true }
        : undefined),
  };
}
