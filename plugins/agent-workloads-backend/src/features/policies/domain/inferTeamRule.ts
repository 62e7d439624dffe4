import type { GateLink } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyAction } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { canonicalJson } from '../../../core/domain/digest';
import { FIRST_WORD_EXPRESSION, getActionShape } from './actionShape';
import {
  isCategorical,
  MIN_DISTINCT_APPROVERS,
  inferFeatureCondition,
} from './featureCondition';

/** An action at a past gate, and how people decided on it. */
export interface DecidedAction {
  action: PolicyAction;
  gate: GateLink;
  day: string;
  /** True if anyone rejected, excluded or edited it, or sent it back, on any page or through a client. */
  isObjected: boolean;
  /** Who approved it on the page of its gate, although the policy did not allow it. */
  approvedBy: readonly string[];
}

/** A simple rule that is consistent with past decisions. */
export interface InferredRule {
  /** What the actions have in common, whatever the limits are. */
  kind: string[];
  /** Lines of Rego about `action`. */
  conditions: string[];
  /** Descriptions of what it leaves unconstrained. */
  free: string[];
  /** Set if the actions have the same first word. */
  word?: string;
  /** The maximum amount per action. */
  limit?: { value: number; currency: string };
  /** The approved actions that it would have auto-approved, newest first. */
  approved: DecidedAction[];
}

/** Fewer gates say little about the next one. */
const MIN_GATES = 10;
/**
 * People's limits differ and are never exact, so a rule's limit stays this factor below the smallest amount objected
 * to.
 */
const OBJECTION_MARGIN = 0.8;
const ROUND_MULTIPLIERS = [1, 1.5, 2, 2.5, 3, 4, 5, 6, 7, 8, 9, 10];

type ActionSample = DecidedAction & { values: unknown[] };

/**
 * Infers a rule for actions like this one. `past` is sorted newest first. The rule auto-approves no action that people
 * objected to, nothing above what two people approved, and no kind that they did not approve.
 */
export function inferTeamRule(
  action: PolicyAction,
  past: readonly DecidedAction[],
): InferredRule | undefined {
  const { fixed, features } = getActionShape(action);
  const kind = [...fixed];
  let samples = past.flatMap((decided): ActionSample[] => {
    const shape = getActionShape(decided.action);
    const values = shape.features.map(({ value }) => value);
    return String(shape.fixed) === String(fixed)
      ? [{ ...decided, values }]
      : [];
  });
  const [{ value: first } = { value: '' }] = features;
  const hasWord = isCategorical(samples.map(({ values }) => values[0]));
  if (hasWord) {
    kind.push(`${FIRST_WORD_EXPRESSION} == ${canonicalJson(first)}`);
    samples = samples.filter(({ values }) => values[0] === first);
  }
  const tests = features.slice(1).map((feature, index) =>
    inferFeatureCondition(
      feature,
      samples.map(({ values, approvedBy }) => ({
        value: values[index + 1],
        approvedBy,
      })),
      { hasAmount: action.amount !== undefined },
    ),
  );
  if (tests.includes(undefined)) return undefined;
  const alike = samples.filter(({ values }) =>
    tests.every((test, index) => test?.holds(values[index + 1])),
  );
  const maxAmount = action.amount ? inferAmountLimit(alike) : 0;
  const covered = alike.filter(
    sample => (sample.action.amount?.value ?? 0) <= maxAmount,
  );
  const approved = covered.filter(({ approvedBy }) => approvedBy.length > 0);
  const gates = new Set(approved.map(({ gate }) => canonicalJson(gate)));
  if (
    covered.some(({ isObjected }) => isObjected) ||
    gates.size < MIN_GATES ||
    listDistinctApprovers(approved).length < MIN_DISTINCT_APPROVERS
  )
    return undefined;
  return {
    kind,
    conditions: [
      ...kind,
      ...tests.flatMap(test => test?.line ?? []),
      ...(action.amount ? [`action.amount.value <= ${maxAmount}`] : []),
    ],
    free: tests.flatMap(test => test?.free ?? []),
    ...(hasWord && { word: String(first) }),
    ...(action.amount && { limit: { ...action.amount, value: maxAmount } }),
    approved: approved.map(({ values: _values, ...decided }) => decided),
  };
}

export function listDistinctApprovers(
  decided: readonly DecidedAction[],
): string[] {
  return [...new Set(decided.flatMap(({ approvedBy }) => approvedBy))];
}

/**
 * A round amount that two people's approvals have reached, and that is clearly below every objection. Negative if there
 * is none.
 */
function inferAmountLimit(alike: readonly DecidedAction[]): number {
  const valueOf = ({ action }: DecidedAction) => action.amount?.value ?? 0;
  const lowest = Math.min(
    ...alike.filter(decided => decided.isObjected).map(valueOf),
  );
  const below = alike.filter(decided => valueOf(decided) < lowest);
  const highest = listDistinctApprovers(below)
    .map(person =>
      Math.max(
        ...below
          .filter(decided => decided.approvedBy.includes(person))
          .map(valueOf),
      ),
    )
    .sort((a, b) => b - a);
  const ceiling = Math.min(
    highest[MIN_DISTINCT_APPROVERS - 1] ?? 0,
    lowest * OBJECTION_MARGIN,
  );
  return listRoundNumbers(ceiling).findLast(round => round <= ceiling) ?? -1;
}

/** Round numbers below and above a positive number, the smallest first. */
export function listRoundNumbers(near: number): number[] {
  if (near <= 0) return [];
  const power = Math.floor(Math.log10(near));
  return ROUND_MULTIPLIERS.map(digits => Number(`${digits}e${power}`));
}
