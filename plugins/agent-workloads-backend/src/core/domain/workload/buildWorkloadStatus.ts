import {
  runPrefix,
  type AgentWorkloadStatus,
  type WorkloadCondition,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { withCondition, type NewCondition } from './conditions';
import { isLogArtifact } from '../run/stepLog';
import { buildGateRecords } from '../gate/gateStatus';
import { toKubeTimestamp } from '../time';
import { RUN_RETRIED, type ObservedWorkload } from './observed';
import { buildStatusSummary } from './statusSummary';
import { isSuspended, computePhase } from './phase';
import type { Run } from '../run/readWorkflow';
import { getRunScope } from '../run/scope';
import { truncate } from '../text';
import { requestNextRound } from './sentBack';
import { computeStanding } from './standing';

const MAX_STEPS = 32;
const RUN_RETRIED_CONDITION: NewCondition = {
  type: 'GateTampered',
  status: 'True',
  reason: RUN_RETRIED,
  message:
    'Somebody started the ended run again in Argo, without a new decision. The portal ended it. Check what its steps did, and use "Run again" in the portal',
};

/** Derives the whole status from what the pass observed. Keeps decisions and run requests unchanged. */
export function buildWorkloadStatus(o: ObservedWorkload): AgentWorkloadStatus {
  const before = o.workload.status ?? {};
  const observedGeneration = o.workload.metadata.generation;
  if (o.stage === 'ended')
    return {
      ...before,
      ...(o.archivedGates && { gates: o.archivedGates }),
      ...(o.retried && {
        conditions: withCondition(
          before.conditions ?? [],
          RUN_RETRIED_CONDITION,
          {
            generation: observedGeneration,
            now: toKubeTimestamp(o.now),
          },
        ),
      }),
      observedGeneration,
    };
  const base =
    before.attempt === o.attempt
      ? before
      : resetStatusForAttempt(before, o.attempt);
  const phase = computePhase(o);
  const gates = buildGateRecords(o);
  const outcome = buildStatusSummary(o, { phase, gates, status: base });
  const at = { generation: observedGeneration, now: toKubeTimestamp(o.now) };
  const conditions = outcome.conditions.reduce<WorkloadCondition[]>(
    (all, condition) => withCondition(all, condition, at),
    base.conditions ?? [],
  );
  const runRequests = requestNextRound(o, { ...base, phase });
  const { state, standing = state } = computeStanding({ phase, conditions });
  return withoutUndefined({
    ...base,
    runRequests,
    ...(o.run && o.stage !== 'lost'
      ? buildRunFields(o, o.run)
      : buildLostRunFields(o, base)),
    observedGeneration,
    attempt: o.attempt,
    phase,
    // Only for kubectl, which can't derive it.
    state: standing,
    message: truncate(outcome.message, 1024),
    conditions,
    gates,
  });
}

/** A new attempt keeps only what people have asked for. */
function resetStatusForAttempt(
  { runRequests, stopRequest }: AgentWorkloadStatus,
  attempt: number,
): AgentWorkloadStatus {
  return {
    ...(runRequests && { runRequests }),
    ...(stopRequest?.attempt === attempt && { stopRequest }),
  };
}

/** Nobody knows when a lost run ended, so its end is now. */
function buildLostRunFields(
  o: ObservedWorkload,
  base: AgentWorkloadStatus,
): AgentWorkloadStatus {
  if (o.stage !== 'lost') return {};
  return {
    argoPhase: 'Error',
    finishedAt: base.finishedAt ?? toKubeTimestamp(o.now),
  };
}

function buildRunFields(o: ObservedWorkload, run: Run): AgentWorkloadStatus {
  const suspended = !run.ended && isSuspended(o);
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
      ? run.finishedAt ?? toKubeTimestamp(o.now)
      : undefined,
    // If the nodes are not readable, keep the last known values.
    ...(run.nodesProblem === undefined && buildNodeFields(o, run)),
  };
}

function buildNodeFields(o: ObservedWorkload, run: Run): AgentWorkloadStatus {
  const addresses = buildArtifactUris(o, run);
  return {
    progress: `${run.progress.done}/${run.progress.total}`,
    nodes: run.counts,
    ...(addresses && { workflowArtifacts: addresses }),
  };
}

/** Folder of each step's artifacts. Undefined if the environment names no bucket. */
function buildArtifactUris(
  o: ObservedWorkload,
  run: Run,
): Record<string, string> | undefined {
  const bucket = o.environment?.bucket;
  if (bucket === undefined || run.request) return undefined;
  const prefix = runPrefix(
    getRunScope({ ...o.workload, spec: o.spec }),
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

/** JSON drops undefined fields, so the status would always differ from the one in the cluster. */
function withoutUndefined(status: AgentWorkloadStatus): AgentWorkloadStatus {
  return Object.fromEntries(
    Object.entries(status).filter(([, value]) => value !== undefined),
  );
}
