import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import type { WorkflowTemplate } from '../argo/types';
import { parseJson } from '../parseJson';
import { readParameterTypes } from './readParameterTypes';

const rangeSchema = z
  .strictObject({ minimum: z.number(), maximum: z.number() })
  .partial()
  .refine(({ minimum = -Infinity, maximum = Infinity }) => minimum <= maximum);

/** The allowed ranges of numeric parameters. Undefined if the annotation is missing or invalid. */
export function readParameterRanges({
  metadata,
}: WorkflowTemplate): Map<string, z.infer<typeof rangeSchema>> | undefined {
  const { data } = z
    .record(z.string(), rangeSchema)
    .safeParse(parseJson(metadata.annotations?.[ANNOTATIONS.parameterRanges]));
  return data && new Map(Object.entries(data));
}

/** Says what a parameter's value must be, if it is outside the parameter's range. */
export function findRangeProblem(
  template: WorkflowTemplate,
  name: string,
  value: string,
): string | undefined {
  const range = readParameterRanges(template)?.get(name);
  if (!range) return undefined;
  const { minimum = -Infinity, maximum = Infinity } = range;
  const isWhole = readParameterTypes(template).get(name) === 'integer';
  const isNumber = (isWhole ? /^-?\d+$/ : /^-?\d+(\.\d+)?$/).test(value);
  if (isNumber && Number(value) >= minimum && Number(value) <= maximum)
    return undefined;
  const limits = [
    range.minimum !== undefined && ` at least ${minimum}`,
    range.maximum !== undefined && ` at most ${maximum}`,
  ].filter(Boolean);
  return `${name} must be a ${isWhole ? 'whole ' : ''}number${
    limits.length > 0 ? ` of${limits.join(' and')}` : ''
  }`;
}
