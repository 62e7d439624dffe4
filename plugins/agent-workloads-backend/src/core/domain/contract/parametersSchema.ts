import {
  type FormSchema,
  problemOf,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import { canonicalJson } from '../digest';
import { isRecord } from '../isRecord';

/** Finds a changed parameter that the form for approvers does not show. */
export function findHiddenChange(
  schema: FormSchema,
  before: unknown,
  after: unknown,
): string | undefined {
  if (schema.type !== 'object' || schema.additionalProperties) return undefined;
  const [old, current] = [toFieldMap(before), toFieldMap(after)];
  const fields = new Map(Object.entries(schema.properties ?? {}));
  for (const name of new Set([...old.keys(), ...current.keys()])) {
    const field = fields.get(name);
    const [was, is] = [old.get(name), current.get(name)];
    if (field) {
      const inner = findHiddenChange(field, was, is);
      if (inner !== undefined) return `${name}.${inner}`;
    } else if (canonicalJson({ was }) !== canonicalJson({ was: is }))
      return name;
  }
  return undefined;
}

function toFieldMap(value: unknown): Map<string, unknown> {
  return new Map(isRecord(value) ? Object.entries(value) : []);
}

/** Says which parameter does not fit the schema. Undefined if all do. */
export function findParametersProblem(
  schema: FormSchema,
  parameters: unknown,
): string | undefined {
  // The OpenAPI 3.0 dialect supports `nullable`.
  const { error } = z
    .fromJSONSchema(schema, { defaultTarget: 'openapi-3.0' })
    .safeParse(parameters);
  return error && problemOf(error);
}
