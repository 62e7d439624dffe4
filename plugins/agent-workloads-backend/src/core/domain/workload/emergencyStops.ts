import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getCurrentDeadline } from '../gate/deadlines';
import type { ArgoNode } from '../argo/types';
import { listTries } from '../argo/nodes/tries';
import { toKubeTimestamp } from '../time';
import type { ObservedWorkload } from './observed';
import { isSuspended } from './phase';
import type { StopPeriod } from './stop';
import {
  getResolution,
  isNodeRunning,
  isRunRejected,
  type ObservedGate,
} from '../gate/gateStates';

/** Node types that only group other nodes, or wait. */
const IDLE_NODES = ['DAG', 'Steps', 'StepGroup', 'TaskGroup', 'Suspend'];
/** Under a stop, a deadline that is reached moves at least this far, so that its gate isn't rewritten constantly. */
const MIN_EXTENSION_MS = 10_000;

/** Ends an attempt that an emergency stop has caught, and moves the deadlines of the gates that wait it out. */
export function applyEmergencyStops(
  observed: ObservedWorkload,
): ObservedWorkload {
  const { stops, stop, seals, attempt } = observed;
  if (!stops.blocker && stops.periods.length === 0) return observed;
  // The admission check holds the approvals of what a team started itself, and everything else is up to the team.
  const isOurs = observed.kind.isLaunched || observed.isRepair;
  if (!isOurs || observed.connection?.readOnly) return observed;
  const period = stop ? undefined : findEndingPeriod(observed, stops.periods);
  if (!period) {
    const gates = observed.gates.map(gate => moveDeadline(observed, gate));
    return { ...observed, gates };
  }
  // The person and the time identify the stop, so the CRD needs no field for it.
  const { by, at } = period;
  const request = { attempt, strategy: 'Terminate', by, at } as const;
  return {
    ...observed,
    stop: request,
    newStopRequest: seals.sealStopRequest(request),
  };
}

/** A released stop counts too if the work began before the release, because the controller may have missed the stop. */
function findEndingPeriod(
  observed: ObservedWorkload,
  periods: readonly StopPeriod[],
): StopPeriod | undefined {
  const since = listWorkStartTimes(observed).map(time => Date.parse(time));
  return periods.find(({ releasedAt }) =>
    // Kubernetes drops the milliseconds.
    since.some(time => !releasedAt || time + 1000 <= Date.parse(releasedAt)),
  );
}

/** When each thing began that the attempt does besides waiting for a decision. */
function listWorkStartTimes(observed: ObservedWorkload): string[] {
  const { stage, run, gates, workload, attempt, requests } = observed;
  const now = observed.now.toISOString();
  if (stage === 'new') {
    const request = requests.find(other => other.attempt === attempt);
    const { creationTimestamp } = workload.metadata;
    return [request?.at ?? (attempt === 1 ? creationTimestamp : now)];
  }
  if (!run || isRunRejected(observed)) return [];
  // The API terminates runs without recording why.
  if (stage !== 'running')
    return stage === 'over' && run.shutdown === 'Terminate'
      ? [run.finishedAt ?? now]
      : [];
  return [
    ...Object.values(run.nodes)
      .filter(({ phase }) => phase === 'Pending' || phase === 'Running')
      .filter(node => !isIdle(node, run.nodes))
      .map(({ startedAt }) => startedAt ?? now),
    // A timer that has outlasted a stop started nothing under it, so only a stop in force ends its run.
    ...run
      .listTimedWaits()
      .map(({ startedAt }) => (run.shutdown ? (startedAt ?? now) : now)),
    ...gates
      .filter(isNodeRunning)
      .flatMap(gate => getResolution(gate) ?? [])
      .flatMap(({ state, at }) => (state === 'Approved' ? [at] : [])),
    ...(isSuspended(observed) ? [] : [run.startedAt ? now : run.createdAt]),
  ];
}

/** A `retryStrategy` also wraps gates and groups in a Retry node, so its tries decide. */
function isIdle(
  node: ArgoNode,
  nodes: Readonly<Record<string, ArgoNode>>,
): boolean {
  const own = node.type === 'Retry' ? listTries(node, nodes) : [node];
  return own.every(({ type }) => IDLE_NODES.includes(type));
}

/** Adds the time under stops to a waiting gate's deadline. It never moves back. */
function moveDeadline(
  { stops, seals, now, kind }: ObservedWorkload,
  gate: ObservedGate,
): ObservedGate {
  if (gate.state !== 'waiting' || !kind.enforcesLimits) return gate;
  const { record } = gate;
  const { escalation } = record;
  const current = getCurrentDeadline(record).getTime();
  const start = Date.parse(escalation?.at ?? record.openedAt);
  let moved = start + Date.parse(record.deadline) - Date.parse(record.openedAt);
  let counted = start;
  for (const { at, releasedAt } of stops.periods) {
    const from = Math.max(counted, Date.parse(at));
    const to = releasedAt ? Date.parse(releasedAt) : now.getTime();
    if (from < moved && from < to) moved += to - from;
    counted = Math.max(counted, to);
  }
  if (stops.blocker) {
    const staysOverdue =
      record.terms.onTimeout === 'Hold' && moved <= now.getTime();
    if (now.getTime() < current || staysOverdue) return gate;
    moved = Math.max(moved, now.getTime() + MIN_EXTENSION_MS);
  } else if (moved < current + 1000) return gate;
  const deadline = toKubeTimestamp(new Date(moved));
  const next: WorkloadGate = escalation
    ? {
        ...record,
        escalation: seals.sealEscalation(record, {
          at: escalation.at,
          deadline,
        }),
      }
    : { ...record, extension: seals.sealExtension(record, deadline) };
  return { ...gate, record: next };
}
