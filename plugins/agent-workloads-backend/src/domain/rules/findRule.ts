import type { GateLink } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyAction } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { canonicalJson } from '../digest';
import { FIRST_WORD, setOf, shapeOf } from './actionShape';

/** An action at a past gate, and what people did about it. */
export interface Decided {
  action: PolicyAction;
  gate: GateLink;
  day: string;
  /** True if somebody rejected, excluded or changed it, or sent it back: on any page, or with a program. */
  isObjected: boolean;
  /** Who approved it on the page of its gate, although the policy did not allow it. */
  approvedBy: readonly string[];
}

/** A simple rule that agrees with people. */
export interface FoundRule {
  /** What the actions have in common, whatever the limits are. */
  kind: string[];
  /** Lines of Rego about `action`. */
  conditions: string[];
  /** Set if the actions have the same first word. */
  word?: string;
  /** For each action. */
  limit?: { value: number; currency: string };
  /** The approved actions that it would have passed, the newest first. */
  approved: Decided[];
}

/** Fewer gates say little about the next one. */
const MIN_GATES = 10;
const MIN_PEOPLE = 2;
/** People's limits differ, and nobody has one to the cent. So a rule keeps this distance from the smallest objection. */
const MARGIN = 0.8;
const MAX_CHOICES = 50;
const MAX_CHOICE_LENGTH = 200;
const ROUND = [1, 1.5, 2, 2.5, 3, 4, 5, 6, 7, 8, 9, 10];
const IS_ID = /(^|[^a-zA-Z])(id|number)"\]$|(Id|ID|Number)"\]$/;

type Seen = Decided & { values: unknown[] };

/** What a rule asks about one feature. Without a line, any value passes. */
type Test = { line?: string; holds(value: unknown): boolean };

const ANY: Test = { holds: () => true };

/**
 * Searches a rule for actions like this one. `past` has the newest first. The rule passes no action that people objected
 * to, nothing above what two people approved, and no kind that they did not approve.
 */
export function findRule(
  action: PolicyAction,
  past: readonly Decided[],
): FoundRule | undefined {
  const { fixed, features } = shapeOf(action);
  const kind = [...fixed];
  let seen = past.flatMap((one): Seen[] => {
    const shape = shapeOf(one.action);
    const values = shape.features.map(({ value }) => value);
    return String(shape.fixed) === String(fixed) ? [{ ...one, values }] : [];
  });
  const [{ value: first } = { value: '' }] = features;
  const hasWord = isChoice(seen.map(({ values }) => values[0]));
  if (hasWord) {
    kind.push(`${FIRST_WORD} == ${canonicalJson(first)}`);
    seen = seen.filter(({ values }) => values[0] === first);
  }
  const tests = features.map(({ path }, place) =>
    place === 0 ? ANY : testOf(path, seen, place),
  );
  if (tests.includes(undefined)) return undefined;
  const alike = seen.filter(({ values }) =>
    tests.every((test, place) => test?.holds(values[place])),
  );
  const most = action.amount ? limitOf(alike) : 0;
  const passed = alike.filter(one => (one.action.amount?.value ?? 0) <= most);
  const approved = passed.filter(({ approvedBy }) => approvedBy.length > 0);
  const gates = new Set(approved.map(({ gate }) => canonicalJson(gate)));
  if (
    passed.some(({ isObjected }) => isObjected) ||
    gates.size < MIN_GATES ||
    peopleOf(approved).length < MIN_PEOPLE
  )
    return undefined;
  return {
    kind,
    conditions: [
      ...kind,
      ...tests.flatMap(test => test?.line ?? []),
      ...(action.amount ? [`action.amount.value <= ${most}`] : []),
    ],
    ...(hasWord && { word: String(first) }),
    ...(action.amount && { limit: { ...action.amount, value: most } }),
    approved: approved.map(({ values: _values, ...one }) => one),
  };
}

export function peopleOf(decided: readonly Decided[]): string[] {
  return [...new Set(decided.flatMap(({ approvedBy }) => approvedBy))];
}

/** True if the values come again and again, like ways to pay. Names and texts don't. */
function isChoice(values: readonly unknown[]): boolean {
  const { size } = new Set(values.map(canonicalJson));
  return size <= Math.min(MAX_CHOICES, values.length / 2);
}

/** Undefined if a simple rule can't limit the feature, and it is too risky to leave it free. */
function testOf(
  path: string,
  seen: readonly Seen[],
  place: number,
): Test | undefined {
  const all = seen.map(({ values }) => values[place]);
  if (isChoice(all)) {
    const texts = all.map(canonicalJson);
    const isKnown = (choice: string) =>
      choice.length <= MAX_CHOICE_LENGTH &&
      peopleOf(seen.filter((_, at) => texts[at] === choice)).length >=
        MIN_PEOPLE;
    const choices = [...new Set(texts)].filter(isKnown).sort();
    return {
      line: `${path} in ${setOf(choices)}`,
      holds: value => choices.includes(canonicalJson(value)),
    };
  }
  if (all.every(value => typeof value === 'number')) {
    if (IS_ID.test(path) || isCounter(all)) return ANY;
    const approved = all.filter((_, at) => seen[at]?.approvedBy.length);
    const [least, most] = [Math.min(...approved), Math.max(...approved)];
    return {
      line: `is_number(${path}); ${path} >= ${least}; ${path} <= ${most}`,
      holds: value => Number(value) >= least && Number(value) <= most,
    };
  }
  const isText = (value: unknown) =>
    value === null ||
    (typeof value === 'string' && !/^-?\d+[.,]\d+$/.test(value));
  return all.every(isText) ? ANY : undefined;
}

/** True for whole numbers that grow with time, like those of orders. */
function isCounter(newestFirst: readonly number[]): boolean {
  const third = Math.ceil(newestFirst.length / 3);
  return (
    newestFirst.every(Number.isInteger) &&
    Math.min(...newestFirst.slice(0, third)) >
      Math.max(...newestFirst.slice(-third))
  );
}

/** A round amount that two people have reached, and that is clearly below each objection. Negative if there is none. */
function limitOf(alike: readonly Decided[]): number {
  const valueOf = ({ action }: Decided) => action.amount?.value ?? 0;
  const lowest = Math.min(...alike.filter(one => one.isObjected).map(valueOf));
  const below = alike.filter(one => valueOf(one) < lowest);
  const highest = peopleOf(below)
    .map(person =>
      Math.max(
        ...below.filter(one => one.approvedBy.includes(person)).map(valueOf),
      ),
    )
    .sort((a, b) => b - a);
  const most = Math.min(highest[MIN_PEOPLE - 1] ?? 0, lowest * MARGIN);
  return roundNumbers(most).findLast(round => round <= most) ?? -1;
}

/** Round numbers below and above a positive number, the smallest first. */
export function roundNumbers(near: number): number[] {
  if (near <= 0) return [];
  const power = Math.floor(Math.log10(near));
  return ROUND.map(digits => Number(`${digits}e${power}`));
}
