import { haveSameBilling, isPlan, planKey } from '../analysis/identity';
import type { Listing } from '../model/facts';

/** Of the absent listings, finds the plans that may only be behind their page's billing toggle. */
export function findPlansOnOtherBilling(
  absent: readonly Listing[],
  current: readonly Listing[],
  pairs: ReadonlyArray<[Listing, Listing]>,
): Set<Listing> {
  const plans = current.filter(isPlan);
  const offered = new Set(plans.map(planKey));
  const byPage = Map.groupBy(plans, ({ url }) => url);
  const earlier = new Map(pairs.map(([before, after]) => [after, before]));
  return new Set(
    absent.filter(isPlan).filter(plan => {
      if (offered.has(planKey(plan))) return true;
      const shown = byPage.get(plan.url) ?? [];
      if (shown.some(other => haveSameBilling(plan, other))) return false;
      // The plan is gone if the others are billed as they were when it was last seen beside them.
      return shown.some(other => {
        const before = earlier.get(other);
        return (
          !before ||
          before.seenAt !== plan.seenAt ||
          !haveSameBilling(before, other)
        );
      });
    }),
  );
}
