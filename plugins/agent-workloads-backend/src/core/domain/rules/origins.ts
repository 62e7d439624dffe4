import { parseRegoRules } from './parseRegoRules';
import type { RuleOrigin, TeamRule } from './teamRule';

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

/** True for a rule that may be too wide, because a release made it that could miss rejections. */
export function needsReview(origin: RuleOrigin | undefined): boolean {
  return origin?.isReviewed === false;
}

/** A change of the text of a policy. */
export interface PolicyEdit {
  before: string;
  after: string;
  /** The rules of the new text. */
  rules: ReadonlyArray<Pick<TeamRule, 'name' | 'spotChecks'>>;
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
  const { before, after, rules, changedRule, at } = edit;
  const names = rules.map(({ name }) => name);
  const old = new Map(Object.entries(last?.origins ?? {}));
  // A new name may be a renamed rule.
  const gone = [...old].filter(
    ([name, { since }]) => since && !changedRule && !names.includes(name),
  );
  const renamed = gone.flatMap(([, { people }]) => people);
  const findUnderOldName = (name: string) =>
    gone.find(([oldName]) => isRenamed(edit, oldName, name))?.[1];
  const next = (name: string): RuleOrigin => {
    const previous = old.get(name);
    const { people = [], gates } = previous ?? {};
    const known = findRuleOrigin(last, before, name);
    const isTouched = changedRule
      ? changedRule.name === name
      : before !== after || !known;
    const rule = rules.find(candidate => candidate.name === name);
    // A rule from the form is still one when somebody loads its text again.
    if (!rule && !gates) return { people };
    if (!rule || !isTouched)
      return (rule && known) ?? { ...previous, people, since: undefined };
    const all = [...people, ...(known ? [] : renamed), ...edit.people];
    const earlier = previous ?? findUnderOldName(name);
    return {
      people: [...new Set(all.map(ref => ref.toLowerCase()))],
      since: at,
      gates: changedRule?.gates ?? gates,
      ...decideSpotChecks(rule, earlier, edit),
      isReviewed: changedRule
        ? (changedRule.isReviewed ?? true)
        : earlier?.isReviewed,
    };
  };
  return Object.fromEntries(
    [...new Set([...old.keys(), ...names])].map(name => [name, next(name)]),
  );
}

/** An edit takes spot checks only from a rule that has them because its text asked. */
function decideSpotChecks(
  { spotChecks }: Pick<TeamRule, 'spotChecks'>,
  previous: RuleOrigin | undefined,
  { changedRule }: PolicyEdit,
): Pick<RuleOrigin, 'acceptedRate' | 'isCheckedOnRequest'> {
  const kept = previous?.isCheckedOnRequest
    ? undefined
    : previous?.acceptedRate;
  const isFromForm = changedRule?.gates !== undefined;
  if (isFromForm || kept !== undefined)
    return { acceptedRate: changedRule?.acceptedRate ?? kept ?? 0 };
  return spotChecks ? { acceptedRate: 0, isCheckedOnRequest: true } : {};
}

function isRenamed(
  { before, after }: PolicyEdit,
  oldName: string,
  newName: string,
): boolean {
  const read = (text: string, name: string) =>
    parseRegoRules(text)
      .filter(({ teamRule }) => teamRule === name)
      .map(({ body }) => body.replace(`"${name}"`, ''))
      .join();
  const oldBody = read(before, oldName);
  return oldBody !== '' && oldBody === read(after, newName);
}
