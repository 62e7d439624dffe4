import { canonicalJson } from '../../../core/domain/digest';
import { formatRegoSet, type ActionFeature } from './actionShape';

/** A rule's condition on one feature. */
export interface FeatureCondition {
  /** In Rego. Without it, any value passes. */
  line?: string;
  holds(value: unknown): boolean;
  /** Describes what the condition accepts beyond the approved values, so that people are told. */
  free?: string;
}

/** A value at a past gate. */
interface Sample {
  value: unknown;
  approvedBy: readonly string[];
}

export const MIN_DISTINCT_APPROVERS = 2;
const MAX_CHOICES = 50;
const MAX_CHOICE_LENGTH = 200;
const ID_FIELD_PATTERN = /(^|[^a-zA-Z])(id|number)$|(Id|ID|Number)$/;
const DECIMAL = /^-?\d+[.,]\d+$/;
/** A single word, which excludes commands, paths and URLs. Means the same in JavaScript and Rego. */
const SINGLE_WORD_PATTERN = '^[A-Za-z0-9_-]{1,64}$';

/** True if a few values recur, like payment methods. Names and free text don't. */
export function isCategorical(values: readonly unknown[]): boolean {
  const { size } = new Set(values.map(canonicalJson));
  return size <= Math.min(MAX_CHOICES, values.length / 2);
}

/** A pattern for this text with any other numbers in it. */
export function toNumberWildcardPattern(text: string): string {
  const escaped = text.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&');
  return `^${escaped.replace(/\d+/g, '[0-9]+')}$`;
}

/**
 * Undefined if a simple rule can't constrain the feature, and leaving it unconstrained is too risky. `samples` is
 * sorted newest first.
 */
export function inferFeatureCondition(
  feature: ActionFeature,
  samples: readonly Sample[],
  { hasAmount }: { hasAmount: boolean },
): FeatureCondition | undefined {
  const { path, name } = feature;
  const all = samples.map(({ value }) => value);
  if (isCategorical(all)) {
    const choices = listApprovedValues(samples, canonicalJson);
    return {
      line: `${path} in ${formatRegoSet(choices)}`,
      holds: value => choices.includes(canonicalJson(value)),
    };
  }
  const any = { holds: () => true, free: `any ${name}` };
  if (all.every(value => typeof value === 'number'))
    return ID_FIELD_PATTERN.test(name) || isCounter(all)
      ? any
      : buildRangeCondition(path, samples);
  const texts = all.filter(value => typeof value === 'string');
  const isText = all.every(
    value => value === null || typeof value === 'string',
  );
  if (!isText || texts.some(text => DECIMAL.test(text))) return undefined;
  const matches = (pattern: string, free: string): FeatureCondition => {
    const expression = new RegExp(pattern);
    return {
      line: `regex.match(${canonicalJson(pattern)}, ${path})`,
      holds: value => typeof value === 'string' && expression.test(value),
      free,
    };
  };
  if (
    texts.length === all.length &&
    isCategorical(texts.map(toNumberWildcardPattern))
  ) {
    const patterns = listApprovedValues(samples, value =>
      toNumberWildcardPattern(String(value)),
    );
    return patterns.length > 0
      ? matches(patterns.join('|'), `any number in ${name}`)
      : undefined;
  }
  // An amount limits the harm. Without one, a text can be all that the action does.
  if (hasAmount) return any;
  const test = matches(SINGLE_WORD_PATTERN, `any word as ${name}`);
  return all.every(test.holds) ? test : undefined;
}

/** The serialized values that enough distinct people approved. */
function listApprovedValues(
  samples: readonly Sample[],
  serialize: (value: unknown) => string,
): string[] {
  const people = new Map<string, Set<string>>();
  for (const { value, approvedBy } of samples) {
    const form = serialize(value);
    people.set(form, new Set([...(people.get(form) ?? []), ...approvedBy]));
  }
  return [...people]
    .filter(
      ([form, { size }]) =>
        size >= MIN_DISTINCT_APPROVERS && form.length <= MAX_CHOICE_LENGTH,
    )
    .map(([form]) => form)
    .sort();
}

function buildRangeCondition(
  path: string,
  samples: readonly Sample[],
): FeatureCondition {
  const approved = samples
    .filter(({ approvedBy }) => approvedBy.length > 0)
    .map(({ value }) => Number(value));
  const [min, max] = [Math.min(...approved), Math.max(...approved)];
  return {
    line: `is_number(${path}); ${path} >= ${min}; ${path} <= ${max}`,
    holds: value => Number(value) >= min && Number(value) <= max,
  };
}

/** True for integers that increase over time, like order numbers. */
function isCounter(newestFirst: readonly number[]): boolean {
  const third = Math.ceil(newestFirst.length / 3);
  return (
    newestFirst.every(Number.isInteger) &&
    Math.min(...newestFirst.slice(0, third)) >
      Math.max(...newestFirst.slice(-third))
  );
}
