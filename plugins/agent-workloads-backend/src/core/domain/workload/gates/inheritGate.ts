import type {
  NodeView,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isInExitHandler } from '../../argo/nodes/locateNode';
import { walkUpstream } from '../../argo/nodes/upstreamNodes';
import type { ArgoNode } from '../../argo/types';
import { findReachable } from '../../findReachable';
import { formatNames } from '../../formatNames';
import {
  doesRejectionStopRun,
  type InheritedOutcome,
} from '../../gate/gateStates';
import { parseNodeMessage } from '../../gate/resolution';
import type { Run } from '../../run/Run';
import type { RunParameter } from '../../run/runParameters';
import type { WorkloadSeals } from '../seals/WorkloadSeals';

/** What the archive has of the attempt before a retry in Argo. */
export interface PreviousAttempt {
  attempt: number;
  gates: readonly WorkloadGate[];
  parameters?: readonly RunParameter[];
  seals: WorkloadSeals;
}

type Outcome = Pick<InheritedOutcome, 'state' | 'reason'>;

const RETRIED = 'The run was retried in Argo';
const NOT_STARTED = ['NotStarted', 'Skipped', 'Omitted'];

/**
 * The outcome of a gate that a retry in Argo didn't reopen. It is a bypass if the retry goes beyond the decision.
 * Undefined if Backstage never saw the gate.
 */
export function inheritGate(
  node: ArgoNode,
  { run, parameters }: { run: Run; parameters: readonly RunParameter[] },
  previous: PreviousAttempt | undefined,
): InheritedOutcome | undefined {
  const record = previous?.gates.find(({ nodeId }) => nodeId === node.id);
  const outcome = readOutcome(node, run, record, previous);
  if (!outcome) return undefined;
  const hasPassed = node.phase === 'Succeeded';
  const bypass = hasPassed
    ? describeOtherValues(outcome, parameters, record && previous?.parameters)
    : describeStartedSteps(outcome, node, run);
  const terms = record?.revision?.terms ?? record?.terms;
  return bypass
    ? { state: 'Bypassed', reason: bypass, at: run.startedAt, terms }
    : {
        ...outcome,
        at: record?.resolvedAt ?? node.finishedAt ?? undefined,
        terms,
      };
}

function readOutcome(
  node: ArgoNode,
  { uid: workflowUid }: Run,
  record: WorkloadGate | undefined,
  previous: PreviousAttempt | undefined,
): Outcome | undefined {
  // The retry can come before the outcome was archived. Without a record, a message can only cause a bypass or a failure.
  const message =
    previous && record
      ? previous.seals.readNodeMessage(
          { workflowUid, nodeId: node.id, attempt: previous.attempt },
          node.message,
        )
      : parseNodeMessage(node.message);
  if (message) return { state: message.state, reason: message.text };
  const isCutOff = record?.state === 'Cancelled' && node.phase === 'Succeeded';
  return record && record.state !== 'Waiting' && !isCutOff
    ? { state: record.state, reason: record.reason ?? record.state }
    : undefined;
}

/** Everybody who can read the workload sees the reason, so it has names and no values. */
function describeOtherValues(
  { state }: Outcome,
  parameters: readonly RunParameter[],
  before: readonly RunParameter[] | undefined,
): string | undefined {
  if (!before)
    return `${RETRIED}, and History no longer has the values that were approved`;
  const getValue = (list: readonly RunParameter[], name: string) =>
    list.find(each => each.name === name)?.value;
  const changed = [
    ...new Set([...before, ...parameters].map(({ name }) => name)),
  ].filter(name => getValue(before, name) !== getValue(parameters, name));
  if (changed.length === 0) return undefined;
  const names = formatNames(changed);
  return state === 'Bypassed'
    ? `${RETRIED} with other values of ${names}`
    : `${RETRIED} with other values of ${names} than were approved`;
}

function describeStartedSteps(
  { state }: Outcome,
  node: ArgoNode,
  run: Run,
): string | undefined {
  // Otherwise the failed gate itself holds back all that it guards.
  if (!doesRejectionStopRun(run, node.id)) return undefined;
  const isHeldBack = createHeldBackFilter(node, run, state === 'Rejected');
  const rollback = run.suspends.get(node.id)?.next?.skippedRollback ?? [];
  const names = run.graph
    .filter(step => hasStartedSinceRetry(step, run) && isHeldBack(step))
    .filter(
      ({ name }) => !listStepNames(name).some(each => rollback.includes(each)),
    )
    .map(({ displayName }) => displayName.replace(/\(.*/s, ''));
  if (names.length === 0) return undefined;
  const despite =
    state === 'Rejected' ? 'the gate was rejected' : 'nobody had approved';
  return `${RETRIED}, which started ${formatNames([
    ...new Set(names),
  ])} although ${despite}`;
}

/** The step of a node and the groups around it, without rows, tries and the items of loops. */
function listStepNames(nodeName: string): string[] {
  return nodeName
    .replace(/\([^()]*\)|\[\d+\]/g, '')
    .split('.')
    .slice(1);
}

/** A rejection stops the whole run. A gate that ended in another way only held back the steps after it. */
function createHeldBackFilter(
  node: ArgoNode,
  { nodes }: Run,
  isRejected: boolean,
): (step: NodeView) => boolean {
  if (isRejected) {
    const before = walkUpstream(nodes, [node.id]);
    return ({ id }) => !before.has(id);
  }
  const after = findReachable([node.id], id => nodes[id]?.children ?? []);
  return ({ id }) => after.has(id);
}

function hasStartedSinceRetry(
  step: NodeView,
  { startedAt = '' }: Run,
): boolean {
  // A step that Argo may retry keeps the time of its first try.
  const latest = step.tries?.at(-1)?.startedAt ?? step.startedAt ?? '';
  return (
    step.type !== 'Suspend' &&
    !NOT_STARTED.includes(step.phase) &&
    !isInExitHandler(step) &&
    Date.parse(latest) >= Date.parse(startedAt)
  );
}
