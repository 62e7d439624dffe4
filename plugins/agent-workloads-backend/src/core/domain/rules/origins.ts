import type { RuleOrigin } from './teamRule';

/** By the name of the rule. A removed rule is kept, because somebody can load its text again. */
export type RuleOrigins = Readonly<Record<string, RuleOrigin>>;

/** The last change of a policy made through the API. */
export interface LastPolicyChange {
  policy: string;
  origins: RuleOrigins;
}

/** Undefined if the author of this version of the rule is unknown. */
export function findRuleOrigin(
  last: LastPolicyChange | undefined,
  text: string,
  name: string,
): RuleOrigin | undefined {
  if (last?.policy !== text || !Object.hasOwn(last.origins, name))
    return undefined;
  const origin = last.origins[name];
  return origin?.since === undefined ? undefined : origin;
}

/** True for a rule that was suggested by a version that went by the words of titles, so it may be too wide. */
export function needsReview(origin: RuleOrigin | undefined): boolean {
  const { gates = [], isReviewed } = origin ?? {};
  return gates.length > 0 && !isReviewed;
}

/** A change of the text of a policy. */
export interface PolicyEdit {
  before: string;
  after: string;
  /** The rules of the new text. */
  names: readonly string[];
  /** Who made the change, and who proposed it. */
  people: readonly string[];
  at: string;
  /** Set if the backend changed only this rule. Otherwise, any line of the text can affect every rule. */
  changedRule?: { name: string } & Pick<
    RuleOrigin,
    'gates' | 'acceptedRate' | 'isReviewed'
  >;
}

/** The authors of each rule after a change. */
export function updateRuleOrigins(
  last: LastPolicyChange | undefined,
  edit: PolicyEdit,
): RuleOrigins {
  const { before, after, names, changedRule, at } = edit;
  const old = new Map(Object.entries(last?.origins ?? {}));
  // A new name may be a renamed rule.
  const renamed = [...old]
    .filter(
      ([name, { since }]) => since && !changedRule && !names.includes(name),
    )
    .flatMap(([, { people }]) => people);
  const next = (name: string): RuleOrigin => {
    const previous = old.get(name);
    const { people = [], gates, isReviewed } = previous ?? {};
    const known = findRuleOrigin(last, before, name);
    const isTouched = changedRule
      ? changedRule.name === name
      : before !== after || !known;
    if (!names.includes(name)) return { people };
    if (!isTouched) return known ?? { people };
    const all = [...people, ...(known ? [] : renamed), ...edit.people];
    return {
      people: [...new Set(all.map(ref => ref.toLowerCase()))],
      since: at,
      gates: changedRule?.gates ?? gates,
      // Only a new rule gets spot checks, so that an edit doesn't change how the others behave.
      acceptedRate:
        changedRule?.acceptedRate ??
        (previous?.since ? previous.acceptedRate : 0),
      isReviewed: changedRule ? changedRule.isReviewed ?? true : isReviewed,
    };
  };
  return Object.fromEntries(
    [...new Set([...old.keys(), ...names])].map(name => [name, next(name)]),
  );
}
