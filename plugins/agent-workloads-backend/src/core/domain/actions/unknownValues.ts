import { isRecord } from '../isRecord';
import { truncate } from '../text';
import {
  getFieldDefinitions,
  asRecord,
  expandBranches,
  toChildDefinitions,
  type FieldDefinition,
} from './formFields';

/** A value for which the form has no field. */
export interface UnknownValue {
  path: string;
  /** Set for a value at the top level. */
  name?: string;
  /** The fields that exist beside it. */
  fields: string[];
}

/** The names of all properties that a form mentions: at any depth, and also in conditions. */
export function listPropertyNames(part: unknown): string[] {
  if (typeof part !== 'object' || part === null) return [];
  return [
    ...Object.keys(asRecord(asRecord(part).properties)),
    ...Object.values(part).flatMap(listPropertyNames),
  ];
}

/**
 * Finds values without a field, at any depth. The scaffolder ignores a misspelled value, so the default would run in its place.
 * `resolve` selects the branches that count.
 */
export function findUnknownValues(
  value: unknown,
  given: readonly FieldDefinition[],
  resolve = (definition: FieldDefinition, _value: unknown) => definition,
  path = '',
): UnknownValue[] {
  if (typeof value !== 'object' || value === null) return [];
  // A field extension decides for itself what its value looks like.
  if (path && expandBranches(given).some(({ schema }) => schema['ui:field']))
    return [];
  const definitions = expandBranches(
    given.map(definition => resolve(definition, value)),
  );
  const select = (pick: (schema: FieldDefinition['schema']) => unknown) =>
    definitions.flatMap(definition =>
      toChildDefinitions(definition, [pick(definition.schema)]),
    );
  if (!isRecord(value))
    return Object.values(value).flatMap((item, index) => {
      const parts = select(({ items, additionalItems }) =>
        Array.isArray(items) ? (items[index] ?? additionalItems) : items,
      );
      return findUnknownValues(item, parts, resolve, `${path}[${index}]`);
    });
  const fields = getFieldDefinitions(definitions);
  const isFreeForm =
    (path !== '' && fields.size === 0) ||
    definitions.some(({ schema }) => schema.additionalProperties);
  return Object.entries(value).flatMap(([name, inner]) => {
    const fieldPath = `${path}${path && '.'}${truncate(name, 64)}`;
    const byPattern = select(({ patternProperties }) =>
      Object.entries(asRecord(patternProperties))
        .filter(([pattern]) => new RegExp(pattern).test(name))
        .map(([, field]) => asRecord(field)),
    );
    const parts = fields.get(name) ?? (byPattern[0] && byPattern);
    if (!parts && !isFreeForm)
      return {
        path: fieldPath,
        ...(!path && { name }),
        fields: [...fields.keys()],
      };
    const own = parts ?? select(schema => schema.additionalProperties);
    return findUnknownValues(inner, own, resolve, fieldPath);
  });
}
