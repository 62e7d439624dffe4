import type { Gap } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Gaps of the chosen cluster. If a namespace is chosen, only those that affect it. */
export function gapsIn(
  gaps: readonly Gap[],
  place: { cluster?: string; namespace?: string },
): Gap[] {
  return gaps.filter(
    gap =>
      gap.cluster === place.cluster &&
      (!gap.namespace || !place.namespace || gap.namespace === place.namespace),
  );
}
