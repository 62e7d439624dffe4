import type { GateDecision } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** The last word about who should decide. Undefined if nobody in particular should. */
export function findActiveClaim(
  decisions: readonly GateDecision[],
): GateDecision | undefined {
  const last = decisions.findLast(({ decision }) =>
    ['claim', 'release'].includes(decision),
  );
  return last?.decision === 'claim' ? last : undefined;
}
