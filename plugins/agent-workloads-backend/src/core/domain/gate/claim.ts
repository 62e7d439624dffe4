import type { GateDecision } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** The claim that currently assigns the gate to someone. Undefined if the gate is unassigned. */
export function findActiveClaim(
  decisions: readonly GateDecision[],
): GateDecision | undefined {
  const last = decisions.findLast(({ decision }) =>
    ['claim', 'release'].includes(decision),
  );
  return last?.decision === 'claim' ? last : undefined;
}
