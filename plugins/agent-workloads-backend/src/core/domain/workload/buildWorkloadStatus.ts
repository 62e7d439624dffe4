import {
  runPrefix,
  type AgentWorkloadStatus,
  type WorkloadCondition,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { withCondition, type NewCondition } from './conditions';
import { isLogArtifact } from '../run/stepLog';
import { buildGateRecords } from './gates/gateStatus';
import { describeInvalidProposal } from './gates/invalidProposal';
import { toKubeTimestamp } from '../time';
import { buildMessageKinds } from './messageKinds';
import { RUN_RETRIED, type ObservedWorkload } from './observed';
import { buildStatusSummary } from './statusSummary';
import { isSuspended, computePhase } from './phase';
import type { Run } from '../run/Run';
import { getRunScope } from '../run/scope';
import { truncate } from '../text';
import { requestNextRound } from './sentBack';
import { computeStanding, STEP_FAILED } from './standing';
import { withoutUndefined } from '../withoutUndefined';

const MAX_STEPS = 32;
const RUN_RETRIED_CONDITION: NewCondition = {
  type: 'GateTampered',
  status: 'True',
  reason: RUN_RETRIED,
  message:
    'The finished run was restarted in Argo without a new approval, so the controller stopped it. Check what its steps did, and use "Run again" in Backstage',
};

/** Derives the whole status from the observed state. Leaves decisions and run requests unchanged. */
export function buildWorkloadStatus(
  observed: ObservedWorkload,
): AgentWorkloadStatus {
  const before = observed.workload.status ?? {};
  const observedGeneration = observed.workload.metadata.generation;
  const at = {
    generation: observedGeneration,
    now: toKubeTimestamp(observed.now),
  };
  if (observed.stage === 'ended')
    return {
      ...before,
      ...(observed.archivedGates && { gates: observed.archivedGates }),
      ...(observed.retried && {
        conditions: withCondition(
          before.conditions ?? [],
          RUN_RETRIED_CONDITION,
          at,
        ),
      }),
      observedGeneration,
    };
  const base =
    before.attempt === observed.attempt
      ? before
      : resetStatusForAttempt(before, observed.attempt);
  // Nobody is asked at a gate that never opens, so it doesn't suspend the workload.
  const phase = computePhase({
    ...observed,
    gates: observed.gates.filter(
      gate => !describeInvalidProposal(observed, gate),
    ),
  });
  const gates = buildGateRecords(observed);
  const outcome = buildStatusSummary(observed, { phase, gates, status: base });
  const conditions = outcome.conditions.reduce<WorkloadCondition[]>(
    (all, condition) => withCondition(all, condition, at),
    listKeptConditions(observed, base, outcome.conditions),
  );
  const runRequests = requestNextRound(observed, { ...base, phase });
  const { state, standing = state } = computeStanding({ phase, conditions });
  const message = truncate(outcome.message, 1024);
  return withoutUndefined({
    ...base,
    runRequests,
    nextWorkflow: observed.run ? undefined : before.nextWorkflow,
    stopRequest: observed.newStopRequest ?? base.stopRequest,
    retriedBy: observed.retriedBy ?? base.retriedBy,
    ...(observed.run && observed.stage !== 'lost'
      ? buildRunFields(observed, observed.run)
      : buildLostRunFields(observed, base)),
    observedGeneration,
    attempt: observed.attempt,
    phase,
    // Only for kubectl, which can't derive it.
    state: standing,
    message,
    // Whoever may read a run of an environment sees its whole messages.
    messageKinds: observed.kind.usesConnection
      ? buildMessageKinds(outcome.written, { ...base, message, conditions })
      : undefined,
    causeKind: outcome.causeKind,
    conditions,
    gates,
  });
}

/** A step that failed while the run went on, as during an exit handler, needs no condition once it is why the run failed. */
function listKeptConditions(
  { run }: ObservedWorkload,
  { conditions = [] }: AgentWorkloadStatus,
  current: readonly NewCondition[],
): WorkloadCondition[] {
  const isNamedByFailure =
    run?.ended &&
    run.endedBy.length > 0 &&
    !current.some(({ reason }) => reason === STEP_FAILED);
  return isNamedByFailure
    ? conditions.filter(({ reason }) => reason !== STEP_FAILED)
    : conditions;
}

/** A new attempt keeps only the run and stop requests. */
function resetStatusForAttempt(
  { runRequests, stopRequest }: AgentWorkloadStatus,
  attempt: number,
): AgentWorkloadStatus {
  return {
    ...(runRequests && { runRequests }),
    ...(stopRequest?.attempt === attempt && { stopRequest }),
  };
}

/** The end time of a lost run is unknown, so the current time is used. */
function buildLostRunFields(
  observed: ObservedWorkload,
  base: AgentWorkloadStatus,
): AgentWorkloadStatus {
  if (observed.stage !== 'lost') return {};
  return {
    argoPhase: 'Error',
    finishedAt: base.finishedAt ?? toKubeTimestamp(observed.now),
  };
}

function buildRunFields(
  observed: ObservedWorkload,
  run: Run,
): AgentWorkloadStatus {
  const suspended = !run.ended && isSuspended(observed);
  return {
    argoWorkflow: {
      name: run.name,
      namespace: run.namespace,
      uid: run.uid,
      createdAt: run.createdAt,
    },
    argoPhase: suspended ? 'Suspended' : run.phase,
    startedAt: run.startedAt,
    finishedAt: run.ended
      ? (run.finishedAt ?? toKubeTimestamp(observed.now))
      : undefined,
    // If the nodes are not readable, keep the last known values.
    ...(run.nodesProblem === undefined && buildNodeFields(observed, run)),
  };
}

function buildNodeFields(
  observed: ObservedWorkload,
  run: Run,
): AgentWorkloadStatus {
  // Otherwise, each step of each run that `showAllRuns` records would cost a write.
  if (!observed.kind.isLaunched && !run.ended && run.gates.length === 0)
    return {};
  const addresses = buildArtifactUris(observed, run);
  return {
    progress: `${run.progress.done}/${run.progress.total}`,
    nodes: run.counts,
    ...(addresses && { workflowArtifacts: addresses }),
  };
}

/** Folder of each step's artifacts. Undefined if the environment names no bucket. */
function buildArtifactUris(
  observed: ObservedWorkload,
  run: Run,
): Record<string, string> | undefined {
  const bucket = observed.environment?.bucket;
  if (bucket === undefined || run.request) return undefined;
  const prefix = runPrefix(
    getRunScope({ ...observed.workload, spec: observed.spec }),
    run.uid,
  );
  const stored = run.artifacts.filter(artifact => !isLogArtifact(artifact));
  const addresses = stored.map(({ step, key }) => {
    const folder = key.slice(prefix.length).split('/')[0] ?? '';
    return [step, `s3://${bucket}/${prefix}${folder}/`] as const;
  });
  return Object.fromEntries(
    [...new Map(addresses)]
      .filter(([, address]) => address.length <= 512)
      .slice(0, MAX_STEPS),
  );
}
