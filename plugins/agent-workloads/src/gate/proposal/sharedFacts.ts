import type { GateDossier } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { EvaluatedAction } from './proposal';

type Reason = NonNullable<EvaluatedAction['reason']>;
type Verdict = NonNullable<EvaluatedAction['verdict']>;

type SharedReason = { reason: Reason; count: number; hasExceptions: boolean };

/** What several actions of a proposal have in common, so that the page says it once. */
export interface SharedFacts {
  /** The most common reason for each verdict. */
  reasons: ReadonlyMap<Verdict | undefined, SharedReason>;
  /** Titles that several actions have. Only their ids tell them apart. */
  titles: ReadonlySet<string>;
  /** The confidence of the whole proposal. */
  confidence?: number;
  confidenceBasis?: GateDossier['confidenceBasis'];
}

export function getSharedFacts(
  actions: readonly EvaluatedAction[],
  confidence: number | undefined,
  confidenceBasis?: GateDossier['confidenceBasis'],
): SharedFacts {
  const seen = new Set<string>();
  const titles = new Set<string>();
  for (const { title } of actions) (seen.has(title) ? titles : seen).add(title);
  const reasons = [...new Set(actions.map(({ verdict }) => verdict))].flatMap(
    verdict => {
      const shared = findCommonReason(
        actions.filter(action => action.verdict === verdict),
      );
      return shared ? [[verdict, shared] as const] : [];
    },
  );
  return {
    reasons: new Map(reasons),
    titles,
    confidence,
    confidenceBasis,
  };
}

function findCommonReason(
  actions: readonly EvaluatedAction[],
): SharedReason | undefined {
  const counts = new Map<string, { reason: Reason; count: number }>();
  for (const { reason } of actions) {
    // A shared reason would wrongly appear to apply to this action too.
    if (!reason) return undefined;
    counts.set(reason.message, {
      reason,
      count: (counts.get(reason.message)?.count ?? 0) + 1,
    });
  }
  const [mostCommon] = [...counts.values()].sort((a, b) => b.count - a.count);
  return mostCommon && mostCommon.count > 1
    ? { ...mostCommon, hasExceptions: counts.size > 1 }
    : undefined;
}

/** An action's reason, unless it is already shown above the list. */
export function getUnsharedReason(
  { verdict, reason }: EvaluatedAction,
  { reasons }: SharedFacts,
): Reason | undefined {
  return reason?.message === reasons.get(verdict)?.reason.message
    ? undefined
    : reason;
}

/** E.g. "92.5%" for 0.925. It rounds nothing, because a limit can lie between two whole numbers. */
export function formatPercent(confidence: number): string {
  return `${Number((confidence * 100).toPrecision(12))}%`;
}
