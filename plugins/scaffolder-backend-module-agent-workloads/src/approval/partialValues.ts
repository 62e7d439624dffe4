/** A value that only the running task knows, such as the output of another step. */
export const UNKNOWN = Symbol('unknown');
/** An unknown value that is false as a condition, such as that of `UNKNOWN and false`. */
export const FALSY = Symbol('falsy');
export const TRUTHY = Symbol('truthy');

export const isKnown = (value: unknown): boolean => typeof value !== 'symbol';
export const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;
const isPrimitive = (value: unknown): boolean =>
  isKnown(value) && !isObject(value);
const isMissing = (value: unknown): boolean =>
  value === undefined || value === null;

/** Undefined if it is unknown. */
export function toBoolean(value: unknown): boolean | undefined {
  return value === UNKNOWN ? undefined : value !== FALSY && Boolean(value);
}

export function negate(value: unknown): unknown {
  return value === UNKNOWN ? UNKNOWN : !toBoolean(value);
}

/** What is known of a value that is one of these two. */
export function merge(one: unknown, other: unknown): unknown {
  if (one === other) return one;
  // Whether an empty list is true depends on where it is used.
  if (toBoolean(one) !== toBoolean(other) || [one, other].some(Array.isArray))
    return UNKNOWN;
  return toBoolean(one) ? TRUTHY : FALSY;
}

export function getProperty(target: unknown, key: unknown): unknown {
  if (isMissing(target)) return undefined;
  if (!isKnown(target) || !isPrimitive(key)) return UNKNOWN;
  const fields: Record<string, unknown> = Object(target);
  if (Object.hasOwn(fields, String(key))) return fields[String(key)];
  return String(key) in fields ? UNKNOWN : undefined;
}

export function concat(parts: readonly unknown[]): unknown {
  if (parts.every(part => ['string', 'number'].includes(typeof part)))
    return parts.join('');
  return parts.some(part => typeof part === 'string' && part !== '')
    ? TRUTHY
    : UNKNOWN;
}

export function contains(collection: unknown, item: unknown): unknown {
  if (!isPrimitive(item)) return UNKNOWN;
  if (typeof collection === 'string') return collection.includes(String(item));
  if (Array.isArray(collection))
    return collection.every(isKnown) ? collection.includes(item) : UNKNOWN;
  if (!isObject(collection)) return UNKNOWN;
  const value = getProperty(collection, item);
  return isKnown(value) ? value !== undefined : UNKNOWN;
}

export function compare(
  left: unknown,
  operator: string,
  right: unknown,
): unknown {
  if (operator.startsWith('!'))
    return negate(compare(left, operator.replace('!', '='), right));
  const both = [left, right];
  if (!operator.startsWith('=') && both.includes(undefined)) return false;
  if (!both.every(isKnown)) return UNKNOWN;
  if (operator === '==' && both.some(isMissing)) return both.every(isMissing);
  if (operator === '===' && !both.every(isObject)) return left === right;
  if (both.some(isObject)) return UNKNOWN;
  const convert = both.every(side => typeof side === 'string')
    ? String
    : Number;
  const [a, b] = [convert(left), convert(right)];
  if (a === b) return operator.endsWith('=');
  return (
    (operator.startsWith('<') && a < b) || (operator.startsWith('>') && a > b)
  );
}

export function applyTest(name: string, value: unknown): unknown {
  if (!isKnown(value)) return UNKNOWN;
  switch (name) {
    case 'defined':
      return value !== undefined;
    case 'undefined':
    case 'string':
    case 'number':
      return typeof value === name;
    case 'null':
      return value === null;
    case 'mapping':
      return isObject(value) && !Array.isArray(value);
    case 'truthy':
      return Boolean(value);
    case 'falsy':
      return !value;
    default:
      return UNKNOWN;
  }
}

/** Knows the built-in filters that are common in conditions. */
export function applyFilter(name: string, args: readonly unknown[]): unknown {
  const [value, fallback, replacesFalsy] = args;
  if (!isKnown(value) || !isKnown(replacesFalsy)) return UNKNOWN;
  const text = value ?? '';
  switch (name) {
    case 'default':
    case 'd':
      return value === undefined || (replacesFalsy && !value)
        ? fallback
        : value;
    case 'length':
      if (typeof text === 'string') return text.length;
      return isObject(value) ? Object.keys(value).length : UNKNOWN;
    case 'lower':
      return typeof text === 'string' ? text.toLowerCase() : UNKNOWN;
    case 'upper':
      return typeof text === 'string' ? text.toUpperCase() : UNKNOWN;
    case 'trim':
      return typeof value === 'string' ? value.trim() : UNKNOWN;
    case 'int':
    case 'float':
      if (text === '') return fallback;
      return Number.isSafeInteger(value) && args.length < 3 ? value : UNKNOWN;
    case 'capitalize':
    case 'title':
      return value === undefined ? '' : UNKNOWN;
    case 'reverse':
    case 'sort':
      return value === undefined ? [] : UNKNOWN;
    case 'dump':
    case 'replace':
      return value === undefined ? undefined : UNKNOWN;
    default:
      return UNKNOWN;
  }
}
