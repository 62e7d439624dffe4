import {
  type GateDecision,
  type GateTerms,
  NO_DEADLINE,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArgoNode } from '../argo/types';
import { toKubeTimestamp } from '../time';
import type { Run } from '../run/Run';
import { isStartGate } from '../run/start/startGateId';

type GateTiming = Pick<WorkloadGate, 'terms' | 'deadline' | 'openedAt'> & {
  escalation?: Pick<NonNullable<WorkloadGate['escalation']>, 'at' | 'deadline'>;
  extension?: { deadline: string };
};

/** The deadline that is currently in effect. */
export function getCurrentDeadline({
  deadline,
  escalation,
  extension,
}: Pick<GateTiming, 'deadline' | 'escalation' | 'extension'>): Date {
  return new Date(escalation?.deadline ?? extension?.deadline ?? deadline);
}

/** True if the controller must end or escalate the gate. Until it has, no other component may act on the deadline. */
export function isOverdue(
  gate: Pick<GateTiming, 'terms' | 'deadline' | 'escalation' | 'extension'>,
  now: Date,
): boolean {
  return gate.terms.onTimeout !== 'Hold' && now >= getCurrentDeadline(gate);
}

/** When a gate closes to decisions. Undefined if it stays open past its deadline. */
export function getClosingTime(
  gate: Pick<GateTiming, 'terms' | 'deadline' | 'escalation' | 'extension'>,
): Date | undefined {
  const { onTimeout } = gate.terms;
  // If the controller was unavailable at the deadline, the gate stays open until the controller escalates it.
  const stays =
    onTimeout === 'Hold' || (onTimeout === 'Escalate' && !gate.escalation);
  return stays ? undefined : getCurrentDeadline(gate);
}

/** The second deadline, if the gate must escalate now. The escalation period is as long as the first one. */
export function findDueEscalation(
  { terms, deadline, openedAt, escalation, extension }: GateTiming,
  now: Date,
): { at: Date; deadline: Date } | undefined {
  const first = Date.parse(extension?.deadline ?? deadline);
  if (terms.onTimeout !== 'Escalate' || escalation || now.getTime() < first)
    return undefined;
  const durationMs = Date.parse(deadline) - Date.parse(openedAt);
  return { at: now, deadline: new Date(now.getTime() + durationMs) };
}

/** Who can decide now. */
export function getCurrentApprovers({
  terms,
  escalation,
}: {
  terms: Pick<GateTerms, 'approvers' | 'escalateTo' | 'rules'>;
  escalation?: object;
}): string[] {
  const { approvers = [], escalateTo = [], rules = [] } = terms;
  return [
    ...new Set([
      ...approvers,
      ...rules.flatMap(rule => rule.approvers),
      ...(escalation ? escalateTo : []),
    ]),
  ];
}

/** Deadline of a gate, counted from when Argo opened it. */
export function computeGateDeadline(node: ArgoNode, seconds: number): string {
  const start = Date.parse(node.startedAt ?? '') || 0;
  return toKubeTimestamp(new Date(start + seconds * 1000));
}

/** How long a start gate may block the other runs that need its Workflow's lock. */
const LOCKED_START_SECONDS = 3600;

/** When the wait at a team's gate ends, because of its duration, the run's deadline or the run's lock. */
export function getConnectedDeadline(
  { suspends, needsLock, deadline = NO_DEADLINE }: Run,
  node: ArgoNode,
): string {
  if (isStartGate(node.id))
    return needsLock
      ? computeGateDeadline(node, LOCKED_START_SECONDS)
      : NO_DEADLINE;
  const { continuesAt = NO_DEADLINE } = suspends.get(node.id) ?? {};
  return continuesAt < deadline ? continuesAt : deadline;
}

/** The timestamp for a gate's next record. It preserves the order of the records despite clock skew between replicas. */
export function getNextRecordTime(
  decisions: readonly Pick<GateDecision, 'at'>[],
  now: Date,
): Date {
  const times = decisions.map(({ at }) => Date.parse(at) + 1);
  return new Date(Math.max(now.getTime(), ...times));
}
