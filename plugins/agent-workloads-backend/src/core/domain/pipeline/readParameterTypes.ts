import {
  ANNOTATIONS,
  type PipelineParameter,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import { parseJson } from '../parseJson';
import type { WorkflowTemplate } from '../argo/types';

type ParameterType = NonNullable<PipelineParameter['type']>;

const typesSchema = z.record(z.string(), z.unknown());
const typeSchema = z.enum(['string', 'text', 'integer', 'number', 'boolean']);

/** The input types of parameters. Unknown types count as string: Argo converts all values to strings anyway. */
export function readParameterTypes({
  metadata,
}: WorkflowTemplate): Map<string, ParameterType> {
  const types = typesSchema.safeParse(
    parseJson(metadata.annotations?.[ANNOTATIONS.parameterTypes]),
  );
  const validTypes = new Map<string, ParameterType>();
  for (const [name, value] of Object.entries(types.data ?? {})) {
    const type = typeSchema.safeParse(value);
    if (type.success) validTypes.set(name, type.data);
  }
  return validTypes;
}
