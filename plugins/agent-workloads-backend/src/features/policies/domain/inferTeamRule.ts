import type { GateLink } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyAction } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { canonicalJson } from '../../../core/domain/digest';
import { FIRST_WORD_EXPRESSION, getActionShape } from './actionShape';
import {
  isCategorical,
  MIN_DISTINCT_APPROVERS,
  inferFeatureCondition,
} from './featureCondition';

/** An action at a past gate, and what people did about it. */
export interface DecidedAction {
  action: PolicyAction;
  gate: GateLink;
  day: string;
  /** True if somebody rejected, excluded or changed it, or sent it back: on any page, or with a program. */
  isObjected: boolean;
  /** Who approved it on the page of its gate, although the policy did not allow it. */
  approvedBy: readonly string[];
}

/** A simple rule that agrees with people. */
export interface InferredRule {
  /** What the actions have in common, whatever the limits are. */
  kind: string[];
  /** Lines of Rego about `action`. */
  conditions: string[];
  /** What it does not limit, in words. */
  free: string[];
  /** Set if the actions have the same first word. */
  word?: string;
  /** For each action. */
  limit?: { value: number; currency: string };
  /** The approved actions that it would have passed, the newest first. */
  approved: DecidedAction[];
}

/** Fewer gates say little about the next one. */
const MIN_GATES = 10;
/** People's limits differ, and nobody has one to the cent. So a rule keeps this distance from the smallest objection. */
const OBJECTION_MARGIN = 0.8;
const ROUND_MULTIPLIERS = [1, 1.5, 2, 2.5, 3, 4, 5, 6, 7, 8, 9, 10];

type ActionSample = DecidedAction & { values: unknown[] };

/**
 * Searches a rule for actions like this one. `past` has the newest first. The rule passes no action that people objected
 * to, nothing above what two people approved, and no kind that they did not approve.
 */
export function inferTeamRule(
  action: PolicyAction,
  past: readonly DecidedAction[],
): InferredRule | undefined {
  const { fixed, features } = getActionShape(action);
  const kind = [...fixed];
  let seen = past.flatMap((one): ActionSample[] => {
    const shape = getActionShape(one.action);
    const values = shape.features.map(({ value }) => value);
    return String(shape.fixed) === String(fixed) ? [{ ...one, values }] : [];
  });
  const [{ value: first } = { value: '' }] = features;
  const hasWord = isCategorical(seen.map(({ values }) => values[0]));
  if (hasWord) {
    kind.push(`${FIRST_WORD_EXPRESSION} == ${canonicalJson(first)}`);
    seen = seen.filter(({ values }) => values[0] === first);
  }
  const tests = features.slice(1).map((feature, place) =>
    inferFeatureCondition(
      feature,
      seen.map(({ values, approvedBy }) => ({
        value: values[place + 1],
        approvedBy,
      })),
      { hasAmount: action.amount !== undefined },
    ),
  );
  if (tests.includes(undefined)) return undefined;
  const alike = seen.filter(({ values }) =>
    tests.every((test, place) => test?.holds(values[place + 1])),
  );
  const most = action.amount ? inferAmountLimit(alike) : 0;
  const passed = alike.filter(one => (one.action.amount?.value ?? 0) <= most);
  const approved = passed.filter(({ approvedBy }) => approvedBy.length > 0);
  const gates = new Set(approved.map(({ gate }) => canonicalJson(gate)));
  if (
    passed.some(({ isObjected }) => isObjected) ||
    gates.size < MIN_GATES ||
    listDistinctApprovers(approved).length < MIN_DISTINCT_APPROVERS
  )
    return undefined;
  return {
    kind,
    conditions: [
      ...kind,
      ...tests.flatMap(test => test?.line ?? []),
      ...(action.amount ? [`action.amount.value <= ${most}`] : []),
    ],
    free: tests.flatMap(test => test?.free ?? []),
    ...(hasWord && { word: String(first) }),
    ...(action.amount && { limit: { ...action.amount, value: most } }),
    approved: approved.map(({ values: _values, ...one }) => one),
  };
}

export function listDistinctApprovers(
  decided: readonly DecidedAction[],
): string[] {
  return [...new Set(decided.flatMap(({ approvedBy }) => approvedBy))];
}

/** A round amount that two people have reached, and that is clearly below each objection. Negative if there is none. */
function inferAmountLimit(alike: readonly DecidedAction[]): number {
  const valueOf = ({ action }: DecidedAction) => action.amount?.value ?? 0;
  const lowest = Math.min(...alike.filter(one => one.isObjected).map(valueOf));
  const below = alike.filter(one => valueOf(one) < lowest);
  const highest = listDistinctApprovers(below)
    .map(person =>
      Math.max(
        ...below.filter(one => one.approvedBy.includes(person)).map(valueOf),
      ),
    )
    .sort((a, b) => b - a);
  const most = Math.min(
    highest[MIN_DISTINCT_APPROVERS - 1] ?? 0,
    lowest * OBJECTION_MARGIN,
  );
  return listRoundNumbers(most).findLast(round => round <= most) ?? -1;
}

/** Round numbers below and above a positive number, the smallest first. */
export function listRoundNumbers(near: number): number[] {
  if (near <= 0) return [];
  const power = Math.floor(Math.log10(near));
  return ROUND_MULTIPLIERS.map(digits => Number(`${digits}e${power}`));
}
