import type { Gap } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Gaps of the chosen cluster. If a namespace is chosen, only those that affect it. */
export function filterGaps(
  gaps: readonly Gap[],
  scope: { cluster?: string; namespace?: string },
): Gap[] {
  return gaps.filter(
    gap =>
      gap.cluster === scope.cluster &&
      (!gap.namespace || !scope.namespace || gap.namespace === scope.namespace),
  );
}
