import type { LaunchField } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readNumber } from './readNumber';

/** Whether a field takes a number. Numeric parameters have the type `string`, as in Argo. */
export function isNumericField({ type, ...schema }: LaunchField): boolean {
  const { problem } = schema['ui:options'] ?? {};
  return (
    type === 'integer' ||
    type === 'number' ||
    problem === 'integer' ||
    problem === 'point'
  );
}

/**
 * Normalizes a number to use a decimal point, without losing digits. Invalid
 * input stays invalid.
 */
export function normalizeNumber(typed: string): string {
  const parsed = readNumber(typed);
  if ('ambiguous' in parsed) return typed;
  const text = typed.trim().replace(',', '.');
  return 'number' in parsed && !/^-?\d+(\.\d+)?$/.test(text)
    ? String(parsed.number)
    : text;
}

/** Converts a field's input to the value that is submitted. */
export const toSubmittedValue = (schema: LaunchField, typed: string): string =>
  isNumericField(schema) ? normalizeNumber(typed) : typed;
