import { isRecord } from '../isRecord';

/** Leaves out the fields of an object that are `null`, except those to keep. */
export const withoutOwnNulls = (
  value: unknown,
  keep: readonly string[] = [],
): unknown =>
  isRecord(value)
    ? Object.fromEntries(
        Object.entries(value).filter(
          ([name, field]) => field !== null || keep.includes(name),
        ),
      )
    : value;

/**
 * Removes `null` fields, which libraries such as Pydantic write for unset values, from an object and from the
 * items of its lists. Deeper fields are kept, because `null` is a valid value in an action's parameters.
 * @public
 */
export function withoutNulls(file: unknown): unknown {
  const own = withoutOwnNulls(file);
  return isRecord(own)
    ? Object.fromEntries(
        Object.entries(own).map(([name, field]) => [
          name,
          Array.isArray(field)
            ? field.map(item => withoutOwnNulls(item))
            : field,
        ]),
      )
    : own;
}
