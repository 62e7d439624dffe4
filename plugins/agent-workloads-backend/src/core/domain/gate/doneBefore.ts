import { PHRASES } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ProposedAction } from '../contract/proposal';
import { computeDigest } from '../digest';

/** An action that an earlier attempt did, or may have done. */
export interface PriorAction {
  /** `EARLIER_RUN` if another workload did it. */
  attempt: number;
  /** True if the action was approved, but whether it ran is unknown. */
  isOutcomeUnknown: boolean;
  /** Undefined if the attempt's results are unreadable, in which case it may have been any action. */
  id?: string;
  /** Its `use`, or else its `kind`. */
  kind?: string;
  /** Digests of its content, as proposed and as edited by approvers. Empty if the content is no longer readable. */
  contentDigests: ReadonlySet<string>;
}

/** What ran before an attempt. */
export interface PriorRuns {
  done: readonly PriorAction[];
  /** True if a run is missing, which may have done any action. */
  isIncomplete?: boolean;
}

/** Stands for the attempt of a run that belonged to an earlier workload, or whose record is missing. */
export const EARLIER_RUN = 0;
const UNKNOWN_CODE = 'z';

/** The largest distance, in attempts, that one character can encode. */
export const MAX_ATTEMPTS_AGO = 17;

/** How an action matches one from an earlier attempt. */
export type PriorActionMatch = {
  attempt: number;
  kind:
    | 'done'
    /** The outcome is unknown: its step crashed, or the result is unreadable. */
    | 'unclear'
    /** The attempt did an action with the same parameters and another id. */
    | 'same'
    /** The attempt did an action with this id and other parameters or another kind. It runs unless somebody excludes it. */
    | 'changed';
};

/** The first letter of these kinds, and how many letters each has. */
const UPPERCASE_CODE_RANGES = [
  ['same', 'A', 17],
  ['changed', 'R', 9],
] as const;

/** Without parameters, only the title says what an action does. */
export function computeActionDigest({
  title,
  parameters = {},
}: ProposedAction): string {
  return computeDigest(
    Object.keys(parameters).length > 0 ? parameters : { title },
  );
}

/** An action without a kind can be of any kind. Otherwise it would run again once its agent starts to name kinds. */
function matchContent(action: ProposedAction): (prior: PriorAction) => boolean {
  const [own, digest] = [
    action.use ?? action.kind,
    computeActionDigest(action),
  ];
  return ({ kind = own, contentDigests }) =>
    (!own || kind === own) && contentDigests.has(digest);
}

/**
 * Encodes one character per action, so that 1,000 actions fit into the resource: how many attempts ago it was done. 1
 * to 9 and a to h mean that a step reported it, i to y that it is unclear, A to Q that only the parameters are the
 * same, and R to Z that only the id is. A dash stands for a new action, and one dash alone for new actions only.
 * If the history is incomplete, no action is known to be new, and z replaces the dash.
 *
 * Each done action counts once. So if one of two equal refunds is paid, the other one is new.
 */
export function encodeDoneBefore(
  actions: readonly ProposedAction[],
  { done, isIncomplete }: PriorRuns,
  attempt: number,
): string {
  const unmatched = new Set(done);
  const take = (matches: (prior: PriorAction) => boolean) => {
    const found = [...unmatched].find(matches);
    // An unreadable result may have been any action, so it can match again.
    if (found?.id !== undefined) unmatched.delete(found);
    return found;
  };
  const exact = actions.map(action => {
    const hasSameContent = matchContent(action);
    return take(
      prior =>
        prior.id === action.id &&
        (prior.contentDigests.size === 0 || hasSameContent(prior)),
    );
  });
  const codes = actions.map((action, index) => {
    const before = exact[index];
    if (before)
      return encodePriorMatch(
        attempt - before.attempt,
        before.isOutcomeUnknown || before.contentDigests.size === 0
          ? 'unclear'
          : 'done',
      );
    const same = take(matchContent(action));
    if (same) return encodePriorMatch(attempt - same.attempt, 'same');
    if (isIncomplete) return UNKNOWN_CODE;
    const changed = take(({ id }) => id === action.id);
    if (changed) return encodePriorMatch(attempt - changed.attempt, 'changed');
    const any = take(({ id }) => id === undefined);
    return any ? encodePriorMatch(attempt - any.attempt, 'unclear') : '-';
  });
  return codes.some(code => code !== '-') ? codes.join('') : '-';
}

function encodePriorMatch(ago: number, kind: PriorActionMatch['kind']): string {
  for (const [capital, first, max] of UPPERCASE_CODE_RANGES)
    if (kind === capital)
      return String.fromCharCode(first.charCodeAt(0) + Math.min(ago, max) - 1);
  return (kind === 'unclear' ? ago + MAX_ATTEMPTS_AGO : ago).toString(36);
}

/** How the action at this index of the proposal matches an earlier attempt. Undefined if it is new. */
export function getPriorMatch(
  { doneBefore = '', attempt }: { doneBefore?: string; attempt: number },
  index: number,
): PriorActionMatch | undefined {
  const letter = doneBefore.charAt(index);
  if (letter === '' || letter === '-') return undefined;
  if (letter === UNKNOWN_CODE) return { attempt: EARLIER_RUN, kind: 'unclear' };
  for (const [kind, first, max] of UPPERCASE_CODE_RANGES) {
    const ago = letter.charCodeAt(0) - first.charCodeAt(0) + 1;
    if (ago >= 1 && ago <= max) return { attempt: attempt - ago, kind };
  }
  const ago = parseInt(letter, 36);
  return ago > MAX_ATTEMPTS_AGO
    ? { attempt: attempt - ago + MAX_ATTEMPTS_AGO, kind: 'unclear' }
    : { attempt: attempt - ago, kind: 'done' };
}

/** True if an action only runs if a person includes it, because an earlier attempt did it or may have done it. */
export function isDoneBefore(
  doneBefore: string | undefined,
  index: number,
): boolean {
  const before = getPriorMatch({ doneBefore, attempt: 0 }, index);
  return before !== undefined && before.kind !== 'changed';
}

/** Why only a person can say which actions are new. */
const REPEAT_REVIEW_REASONS: ReadonlyArray<
  [PriorActionMatch['kind'], code: string, message: string]
> = [
  [
    'unclear',
    'perhaps-done',
    `${PHRASES.needsApproval}: an earlier attempt may have run some of these actions.`,
  ],
  [
    'same',
    'same-done',
    `${PHRASES.needsApproval}: an earlier attempt ran identical actions under other ids.`,
  ],
  [
    'changed',
    'done-differently',
    `${PHRASES.needsApproval}: an earlier attempt ran some of these actions with different values.`,
  ],
];

const UNKNOWN_HISTORY_REASON = {
  code: 'earlier-unknown',
  message: `${PHRASES.needsApproval}: it's unknown what earlier attempts did. Check their results first.`,
};

/** Why the policy can't auto-approve a proposal that follows earlier attempts. */
export function listRepeatReviewReasons(gate: {
  doneBefore?: string;
  attempt: number;
}): Array<{ code: string; message: string }> {
  const { doneBefore, attempt } = gate;
  // Older releases stored nothing if no action had run, and the first release did not check.
  if (doneBefore === undefined)
    return attempt > 1 ? [UNKNOWN_HISTORY_REASON] : [];
  if (doneBefore.includes(UNKNOWN_CODE)) return [UNKNOWN_HISTORY_REASON];
  const kinds = [...doneBefore].map(
    (_, index) => getPriorMatch(gate, index)?.kind,
  );
  return REPEAT_REVIEW_REASONS.filter(([kind]) => kinds.includes(kind)).map(
    ([, code, message]) => ({ code, message }),
  );
}
