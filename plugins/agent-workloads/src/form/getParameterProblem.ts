import {
  type LaunchField,
  parameterField,
  type PipelineParameter,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getNumberProblem } from './parseNumberInput';
import type { FieldProblem } from './fieldProblem';
import { MASK } from './secretValues';
import { toSubmittedValue, isNumericField } from './toSubmittedValue';

/**
 * Validates a value against its field's schema. `given` is the prefilled value,
 * which is machine-formatted and so never an ambiguous number.
 */
export function getSchemaProblem(
  schema: LaunchField,
  value: string | readonly string[],
  { required = false, given }: { required?: boolean; given?: string } = {},
): FieldProblem | undefined {
  const { maxItems = Infinity, maxLength = Infinity, pattern = '' } = schema;
  const { minimum: min = 0, maximum: max = Infinity } = schema;
  const { problem } = schema['ui:options'] ?? {};
  const isText = typeof value === 'string';
  if (value.length === 0)
    return required ? { key: isText ? 'required' : 'nobody' } : undefined;
  if (!isText)
    return value.length > maxItems
      ? { key: 'tooMany', max: maxItems }
      : undefined;
  if (schema.enum && !schema.enum.includes(value)) return { key: 'choose' };
  const parseProblem = isNumericField(schema)
    ? getNumberProblem(value, { whole: problem === 'integer' })
    : undefined;
  if (parseProblem?.key === 'twoNumbers' && value !== given)
    return parseProblem;
  const sent = toSubmittedValue(schema, value);
  if (schema.type !== 'string') {
    const isWhole = schema.type === 'integer';
    const digits = isWhole ? /^\d+$/ : /^\d+(\.\d+)?$/;
    return digits.test(sent) && Number(sent) >= min && Number(sent) <= max
      ? undefined
      : { key: isWhole ? 'number' : 'range', min, max };
  }
  if (problem && !new RegExp(pattern).test(sent))
    return parseProblem ?? { key: problem };
  if (Number(sent) < (schema.minimum ?? -Infinity))
    return { key: 'atLeast', min };
  if (Number(sent) > max) return { key: 'atMost', max };
  return value.length > maxLength
    ? { key: 'tooLong', max: maxLength }
    : undefined;
}

/** Validates the value of a parameter. */
export const getParameterProblem = (
  parameter: PipelineParameter,
  value: string,
  given?: string,
): FieldProblem | undefined => {
  // The backend keeps a value that it has hidden.
  if (value === MASK && given === MASK) return undefined;
  const { required } = parameter;
  return getSchemaProblem(parameterField(parameter), value, {
    required,
    given,
  });
};
