import {
  runPrefix,
  type AgentWorkloadStatus,
  type WorkloadCondition,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { withCondition, type NewCondition } from './conditions';
import { isLog } from '../run/stepLog';
import { gateRecords } from '../gate/gateStatus';
import { toSeconds } from '../time';
import { RUN_RETRIED, type Observed } from './observed';
import { outcomeOf } from './outcome';
import { isSuspended, phaseOf } from './phase';
import type { Run } from '../run/readWorkflow';
import { scopeOf } from '../run/scope';
import { fit } from '../text';
import { requestNextRound } from './sentBack';
import { standingOf } from './standing';

const MAX_STEPS = 32;
const RETRIED: NewCondition = {
  type: 'GateTampered',
  status: 'True',
  reason: RUN_RETRIED,
  message:
    'Somebody started the ended run again in Argo, without a new decision. The portal ended it. Check what its steps did, and use "Run again" in the portal',
};

/** Derives the whole status from what the pass observed. Keeps decisions and run requests unchanged. */
export function statusOf(o: Observed): AgentWorkloadStatus {
  const before = o.workload.status ?? {};
  const observedGeneration = o.workload.metadata.generation;
  if (o.stage === 'ended')
    return {
      ...before,
      ...(o.archivedGates && { gates: o.archivedGates }),
      ...(o.retried && {
        conditions: withCondition(before.conditions ?? [], RETRIED, {
          generation: observedGeneration,
          now: toSeconds(o.now),
        }),
      }),
      observedGeneration,
    };
  const base = before.attempt === o.attempt ? before : fresh(before, o.attempt);
  const phase = phaseOf(o);
  const gates = gateRecords(o);
  const outcome = outcomeOf(o, { phase, gates, status: base });
  const at = { generation: observedGeneration, now: toSeconds(o.now) };
  const conditions = outcome.conditions.reduce<WorkloadCondition[]>(
    (all, condition) => withCondition(all, condition, at),
    base.conditions ?? [],
  );
  const runRequests = requestNextRound(o, { ...base, phase });
  const { state, standing = state } = standingOf({ phase, conditions });
  return withoutUndefined({
    ...base,
    runRequests,
    ...(o.run && o.stage !== 'lost'
      ? runFields(o, o.run)
      : lostFields(o, base)),
    observedGeneration,
    attempt: o.attempt,
    phase,
    // Only for kubectl, which can't derive it.
    state: standing,
    message: fit(outcome.message, 1024),
    conditions,
    gates,
  });
}

/** A new attempt keeps only what people have asked for. */
function fresh(
  { runRequests, stopRequest }: AgentWorkloadStatus,
  attempt: number,
): AgentWorkloadStatus {
  return {
    ...(runRequests && { runRequests }),
    ...(stopRequest?.attempt === attempt && { stopRequest }),
  };
}

/** Nobody knows when a lost run ended, so its end is now. */
function lostFields(
  o: Observed,
  base: AgentWorkloadStatus,
): AgentWorkloadStatus {
  if (o.stage !== 'lost') return {};
  return {
    argoPhase: 'Error',
    finishedAt: base.finishedAt ?? toSeconds(o.now),
  };
}

function runFields(o: Observed, run: Run): AgentWorkloadStatus {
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
    finishedAt: run.ended ? run.finishedAt ?? toSeconds(o.now) : undefined,
    // If the nodes are not readable, keep the last known values.
    ...(run.nodesProblem === undefined && nodeFields(o, run)),
  };
}

function nodeFields(o: Observed, run: Run): AgentWorkloadStatus {
  const addresses = artifactAddresses(o, run);
  return {
    progress: `${run.progress.done}/${run.progress.total}`,
    nodes: run.counts,
    ...(addresses && { workflowArtifacts: addresses }),
  };
}

/** Folder of each step's artifacts. Undefined if the environment names no bucket. */
function artifactAddresses(
  o: Observed,
  run: Run,
): Record<string, string> | undefined {
  const bucket = o.environment?.bucket;
  if (bucket === undefined || run.request) return undefined;
  const prefix = runPrefix(scopeOf({ ...o.workload, spec: o.spec }), run.uid);
  const stored = run.artifacts.filter(artifact => !isLog(artifact));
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
