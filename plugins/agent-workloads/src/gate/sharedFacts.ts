import type { JudgedAction } from './proposal';

type Reason = NonNullable<JudgedAction['reason']>;
type Verdict = NonNullable<JudgedAction['verdict']>;

/** What several actions of a proposal have in common, so that the page says it once. */
export interface SharedFacts {
  /** The reason of all actions with a verdict, if there are several and all have the same. */
  reasons: ReadonlyMap<Verdict | undefined, { reason: Reason; count: number }>;
  /** Titles that several actions have. Only their ids tell them apart. */
  titles: ReadonlySet<string>;
  /** How sure the agent is of the whole proposal. */
  confidence?: number;
}

export function sharedFactsOf(
  actions: readonly JudgedAction[],
  confidence: number | undefined,
): SharedFacts {
  const seen = new Set<string>();
  const titles = new Set<string>();
  for (const { title } of actions) (seen.has(title) ? titles : seen).add(title);
  const reasons = [...new Set(actions.map(({ verdict }) => verdict))].flatMap(
    verdict => {
      const alike = actions.filter(action => action.verdict === verdict);
      const reason = alike[0]?.reason;
      const isShared = alike.every(
        other =>
          other.reason?.message === reason?.message &&
          other.reason?.wouldPass === reason?.wouldPass,
      );
      return reason && isShared && alike.length > 1
        ? [[verdict, { reason, count: alike.length }] as const]
        : [];
    },
  );
  return { reasons: new Map(reasons), titles, confidence };
}

/** E.g. "92.5 %" for 0.925. It rounds nothing, because a limit can lie between two whole numbers. */
export function percentOf(confidence: number): string {
  return `${Number((confidence * 100).toPrecision(12))} %`;
}
