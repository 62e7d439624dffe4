import { computeDigest } from '../digest';

/** What makes an action the same in another attempt. */
export interface ActionIdentity {
  id: string;
  title?: string;
  parameters?: Record<string, unknown>;
}

/** An action that an earlier attempt did, or may have done. */
export interface PriorAction {
  attempt: number;
  /** True if people approved the action, and nobody can read whether it ran. */
  isUnclear: boolean;
  /** Undefined if nobody can read what the attempt did. Then it may have been any action. */
  id?: string;
  /** Digests of its content, as the agent proposed it and as people edited it. Empty if nobody can read it any more. */
  contents: ReadonlySet<string>;
}

/** One character says a number up to this one. */
export const MAX_ATTEMPTS_AGO = 17;

/** What an earlier attempt has to do with an action. */
export type PriorActionMatch = {
  attempt: number;
  kind:
    | 'done'
    /** It may have been done: its step died, or nobody can read the result. */
    | 'unclear'
    /** The attempt did an action with the same parameters and another id. */
    | 'same'
    /** The attempt did an action with this id and other parameters. It runs unless somebody excludes it. */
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
}: ActionIdentity): string {
  return computeDigest(
    Object.keys(parameters).length > 0 ? parameters : { title },
  );
}

/**
 * Has one character for each action, so that 1,000 actions fit into the resource: how many attempts ago it was done. 1 to
 * 9 and a to h say that a step reported it, i to y that it is unclear, A to Q that only the parameters are the same, and R
 * to Z that only the id is. A dash stands for a new action, and one dash alone for new actions only.
 *
 * Each done action counts once. So if one of two equal refunds is paid, the other one is new.
 */
export function encodeDoneBefore(
  actions: readonly ActionIdentity[],
  done: readonly PriorAction[],
  attempt: number,
): string {
  const left = new Set(done);
  const take = (isIt: (one: PriorAction) => boolean) => {
    const found = [...left].find(isIt);
    // What nobody can read may have been any action.
    if (found?.id !== undefined) left.delete(found);
    return found;
  };
  const exact = actions.map(action => {
    const content = computeActionDigest(action);
    return take(
      ({ id, contents }) =>
        id === action.id && (contents.size === 0 || contents.has(content)),
    );
  });
  const places = actions.map((action, place) => {
    const before = exact[place];
    if (before)
      return encodePriorMatch(
        attempt - before.attempt,
        before.isUnclear || before.contents.size === 0 ? 'unclear' : 'done',
      );
    const content = computeActionDigest(action);
    const same = take(({ contents }) => contents.has(content));
    if (same) return encodePriorMatch(attempt - same.attempt, 'same');
    const changed = take(({ id }) => id === action.id);
    if (changed) return encodePriorMatch(attempt - changed.attempt, 'changed');
    const any = take(({ id }) => id === undefined);
    return any ? encodePriorMatch(attempt - any.attempt, 'unclear') : '-';
  });
  return places.some(place => place !== '-') ? places.join('') : '-';
}

function encodePriorMatch(ago: number, kind: PriorActionMatch['kind']): string {
  for (const [capital, first, most] of UPPERCASE_CODE_RANGES)
    if (kind === capital)
      return String.fromCharCode(first.charCodeAt(0) + Math.min(ago, most) - 1);
  return (kind === 'unclear' ? ago + MAX_ATTEMPTS_AGO : ago).toString(36);
}

/** What an earlier attempt has to do with the action at this place of the proposal. Undefined if it is new. */
export function getPriorMatch(
  { doneBefore = '', attempt }: { doneBefore?: string; attempt: number },
  place: number,
): PriorActionMatch | undefined {
  const letter = doneBefore.charAt(place);
  if (letter === '' || letter === '-') return undefined;
  for (const [kind, first, most] of UPPERCASE_CODE_RANGES) {
    const ago = letter.charCodeAt(0) - first.charCodeAt(0) + 1;
    if (ago >= 1 && ago <= most) return { attempt: attempt - ago, kind };
  }
  const ago = parseInt(letter, 36);
  return ago > MAX_ATTEMPTS_AGO
    ? { attempt: attempt - ago + MAX_ATTEMPTS_AGO, kind: 'unclear' }
    : { attempt: attempt - ago, kind: 'done' };
}

/** True if an action only runs if a person includes it, because an earlier attempt did it or may have done it. */
export function isDoneBefore(
  doneBefore: string | undefined,
  place: number,
): boolean {
  const before = getPriorMatch({ doneBefore, attempt: 0 }, place);
  return before !== undefined && before.kind !== 'changed';
}

/** Why only a person can say which actions are new. */
const REPEAT_REVIEW_REASONS: ReadonlyArray<
  [PriorActionMatch['kind'], code: string, message: string]
> = [
  [
    'unclear',
    'perhaps-done',
    'An earlier attempt may have done some of these actions. Only a person can find out.',
  ],
  [
    'same',
    'same-done',
    'An earlier attempt did the same as some of these actions, with other ids. Only a person knows whether they are new.',
  ],
  [
    'changed',
    'done-differently',
    'An earlier attempt did some of these actions with other values. Only a person knows whether they must run again.',
  ],
];

/** Older versions of the portal kept nothing if nothing was done, and the first one did not look. */
const UNKNOWN_HISTORY_REASON = {
  code: 'earlier-unknown',
  message:
    'The portal does not know what all earlier attempts did. Compare the actions with their results.',
};

/** Why a policy alone can't approve what an attempt proposes after others. */
export function listRepeatReviewReasons(gate: {
  doneBefore?: string;
  attempt: number;
}): Array<{ code: string; message: string }> {
  const { doneBefore, attempt } = gate;
  if (doneBefore === undefined)
    return attempt > 1 ? [UNKNOWN_HISTORY_REASON] : [];
  const kinds = [...doneBefore].map(
    (_, place) => getPriorMatch(gate, place)?.kind,
  );
  return REPEAT_REVIEW_REASONS.filter(([kind]) => kinds.includes(kind)).map(
    ([, code, message]) => ({ code, message }),
  );
}
