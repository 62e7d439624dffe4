import { parse, type Range } from 'range-parser';

/**
 * Reads one range of an object of `length` bytes from a Range header. Undefined for no range, for several, and for one
 * that can't be met: the whole object is a valid answer to those (RFC 9110, 14.2).
 */
export function parseRange(
  header: string | undefined,
  length: number,
): Range | undefined {
  if (!header) return undefined;
  const { code, type, ranges } = parse(length, header);
  const isOne = code === 0 && type === 'bytes' && ranges.length === 1;
  return isOne ? ranges[0] : undefined;
}
