import type { FieldProblem } from './fieldProblem';
import { readNumber } from './readNumber';

/**
 * Parses a numeric input. Invalid input is returned as a string, so that schema
 * validation rejects it.
 */
export function parseNumberInput(text: string): number | string | undefined {
  if (text.trim() === '') return undefined;
  const parsed = readNumber(text);
  return 'number' in parsed ? parsed.number : text;
}

/** Why the input isn't a valid number, if it isn't. */
export function getNumberProblem(
  text: string,
  { whole = false } = {},
): FieldProblem | undefined {
  const parsed = readNumber(text);
  if ('ambiguous' in parsed)
    return { key: 'twoNumbers', readings: parsed.ambiguous };
  if ('tooLong' in parsed) return { key: 'tooManyDigits' };
  if ('unclear' in parsed) return { key: whole ? 'integer' : 'decimal' };
  return whole && !Number.isInteger(parsed.number)
    ? { key: 'integer' }
    : undefined;
}
