import { canonicalJson, sha256Hex } from '../../../core/domain/digest';
import { isRecord } from '../../../core/domain/isRecord';
import { getAmount, type DecidedAction } from './decidedActions';

/** A value in the parameters of one kind of action. Nested objects are split up, and lists aren't. */
export interface Parameter {
  name: string;
  path: string[];
  /** What people approved, newest first. */
  values: unknown[];
  /** A rule allows a range of numbers, and needs the same value for anything else. */
  isNumber: boolean;
}

/** Values that people approved together. */
export interface Combination {
  id: string;
  /** The parameters without the amount, the numbers and the free ones. */
  values: Record<string, unknown>;
  ranges: Array<{ path: string[]; min: number; max: number }>;
  maxAmount: number;
  /** The actions with these values, within the ranges and the amount. */
  decided: DecidedAction[];
}

/** A rule tests them as `action.amount`. */
export const AMOUNT_PATHS = [['amount'], ['currency'], ['currency_code']];

export function listParameters(
  approved: readonly DecidedAction[],
): Parameter[] {
  const list = (objects: object[], parent: string[]): Parameter[] => {
    const byKey = new Map<string, unknown[]>();
    for (const [key, value] of objects.flatMap(Object.entries)) {
      if (!byKey.has(key)) byKey.set(key, []);
      byKey.get(key)?.push(value);
    }
    return [...byKey].flatMap(([key, values]) => {
      const path = [...parent, key];
      if (values.every(isRecord)) return list(values, path);
      const isNumber = values.every(value => typeof value === 'number');
      return { name: formatPath(path), path, values, isNumber };
    });
  };
  return list(approved.map(getParameters), []).sort((a, b) =>
    a.name < b.name ? -1 : 1,
  );
}

/** Groups actions by everything that isn't free. Leaves out the groups in which people approved nothing. */
export function groupCombinations(
  decided: readonly DecidedAction[],
  parameters: readonly Parameter[],
  free: readonly Parameter[],
): Combination[] {
  const numbers = parameters.filter(one => one.isNumber && !free.includes(one));
  const groups = new Map<string, Combination>();
  // No rule approves a negative amount, so it must not count toward one.
  for (const one of decided.filter(other => getAmount(other) >= 0)) {
    // A missing number may mean "no limit", so it makes another combination.
    const paths = numbers
      .map(({ path }) => path)
      .filter(path => typeof getValue(one, path) === 'number');
    const removed = [...paths, ...free.map(({ path }) => path)];
    const values = omitPaths(getParameters(one), removed);
    const key = canonicalJson([values, paths]);
    const group = groups.get(key) ?? {
      id: sha256Hex(key).slice(0, 16),
      values,
      maxAmount: -Infinity,
      ranges: paths.map(path => ({ path, min: Infinity, max: -Infinity })),
      decided: [],
    };
    groups.set(key, group);
    group.decided.push(one);
    if (!one.isApproved) continue;
    group.maxAmount = Math.max(group.maxAmount, getAmount(one));
    for (const range of group.ranges) {
      range.min = Math.min(range.min, Number(getValue(one, range.path)));
      range.max = Math.max(range.max, Number(getValue(one, range.path)));
    }
  }
  return [...groups.values()]
    .filter(({ maxAmount }) => maxAmount >= 0)
    .map(group => ({
      ...group,
      decided: group.decided.filter(one => isWithin(group, one)),
    }));
}

export function splitByValue(
  decided: readonly DecidedAction[],
  { path }: Parameter,
): DecidedAction[][] {
  const groups = new Map<string, DecidedAction[]>();
  for (const one of decided) {
    const key = canonicalJson({ value: getValue(one, path) });
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)?.push(one);
  }
  return [...groups.values()];
}

/** E.g. `method: "card"` and `quantity: 1 to 3`. */
export function describeCombination({ values, ranges }: Combination): string[] {
  const list = (value: unknown, path: string[]): string[] =>
    isRecord(value)
      ? Object.entries(value).flatMap(([key, inner]) =>
          list(inner, [...path, key]),
        )
      : [`${formatPath(path)}: ${JSON.stringify(value)}`];
  return [
    ...list(values, []),
    ...ranges.map(
      ({ path, min, max }) =>
        `${formatPath(path)}: ${min === max ? min : `${min} to ${max}`}`,
    ),
  ];
}

function isWithin({ ranges, maxAmount }: Combination, one: DecidedAction) {
  return (
    getAmount(one) <= maxAmount &&
    ranges.every(({ path, min, max }) => {
      const value = Number(getValue(one, path));
      return value >= min && value <= max;
    })
  );
}

function formatPath(path: readonly string[]): string {
  return path
    .map(key => (/^[\w-]+$/.test(key) ? key : JSON.stringify(key)))
    .join('.');
}

function getParameters({ action }: DecidedAction): Record<string, unknown> {
  return omitPaths(action.parameters ?? {}, action.amount ? AMOUNT_PATHS : []);
}

export function getValue(
  { action }: DecidedAction,
  path: readonly string[],
): unknown {
  return path.reduce<unknown>(
    (value, key) => (isRecord(value) ? value[key] : undefined),
    action.parameters,
  );
}

function omitPaths(
  object: Record<string, unknown>,
  paths: ReadonlyArray<readonly string[]>,
): Record<string, unknown> {
  const kept = new Map(Object.entries(object));
  const nested = new Map<string, string[][]>();
  for (const [key = '', ...rest] of paths) {
    if (rest.length === 0) kept.delete(key);
    else nested.set(key, [...(nested.get(key) ?? []), rest]);
  }
  for (const [key, inner] of nested) {
    const value = kept.get(key);
    if (isRecord(value)) kept.set(key, omitPaths(value, inner));
  }
  return Object.fromEntries(kept);
}
