import { findSchemaDefinition } from '@rjsf/utils';
import { canonicalJson } from '../digest';
import { isRecord } from '../isRecord';

export type Schema = Record<string, unknown>;

const STRUCTURAL_KEYWORDS =
  /^(\$ref|allOf|anyOf|oneOf|if|then|else|dependencies|backstage:.*)$/;

/** One of the schemas that describe a value in a template's form. */
export interface FieldDefinition {
  schema: Schema;
  /** The page of the form, which `$ref` is relative to. */
  page: Schema;
  /** True if it applies only in some branches. */
  isConditional?: boolean;
}

export function toPageDefinitions(pages: readonly Schema[]): FieldDefinition[] {
  return pages.map(page => ({ schema: page, page }));
}

/** Adds the schemas of all branches, active or not. The form library only resolves the active ones. */
export function expandBranches(
  definitions: readonly FieldDefinition[],
  seen = new Set<Schema>(),
): FieldDefinition[] {
  return definitions.flatMap(definition => {
    const { schema, page } = definition;
    if (seen.has(schema)) return [];
    const { $ref, allOf, anyOf, oneOf, then, dependencies } = schema;
    const dependent = isRecord(dependencies) ? Object.values(dependencies) : [];
    const branches = [anyOf, oneOf, then, schema.else, ...dependent];
    const parts = [
      ...toChildDefinitions(definition, [resolveRef($ref, page), allOf]),
      ...toChildDefinitions({ ...definition, isConditional: true }, branches),
    ];
    return [definition, ...expandBranches(parts, new Set(seen).add(schema))];
  });
}

/** The definitions of an object's fields, by name. */
export function getFieldDefinitions(
  definitions: readonly FieldDefinition[],
): Map<string, FieldDefinition[]> {
  const fields = new Map<string, FieldDefinition[]>();
  for (const definition of definitions) {
    const { properties } = definition.schema;
    for (const [name, field] of Object.entries(asRecord(properties)))
      fields.set(name, [
        ...(fields.get(name) ?? []),
        ...toChildDefinitions(definition, [field]),
      ]);
  }
  return fields;
}

/** The definitions of the schemas among `parts`, which belong to `parent`. */
export function toChildDefinitions(
  parent: FieldDefinition,
  parts: unknown[],
): FieldDefinition[] {
  return parts
    .flat()
    .filter(isRecord)
    .map(schema => ({ ...parent, schema }));
}

/**
 * One schema with the fields of all pages and branches, so that an approver who switches a branch can set its fields. Where
 * branches disagree it is permissive, because every edit is also validated against the real form.
 */
export function mergeConditionals(
  given: readonly FieldDefinition[],
  ancestors: readonly Schema[] = [],
): Schema {
  const definitions = expandBranches(given);
  const all = definitions.map(({ schema }) => schema);
  // A recursive schema has no finite form.
  if (all.some(schema => ancestors.includes(schema))) return {};
  const merge = (parts: FieldDefinition[]) =>
    mergeConditionals(parts, [...ancestors, ...all]);
  const always = definitions
    .filter(({ isConditional }) => !isConditional)
    .map(({ schema }) => schema);
  const keywords: Schema = Object.assign(
    {},
    ...(always.length > 0 ? always : [getCommonKeywords(all)]),
  );
  const labels = ['type', 'title', 'description'].flatMap(name => {
    const values = new Set(all.flatMap(schema => schema[name] ?? []));
    return values.size === 1 ? [[name, ...values]] : [];
  });
  const fields = [...getFieldDefinitions(definitions)];
  const items = definitions.flatMap(definition =>
    isRecord(definition.schema.items)
      ? toChildDefinitions(definition, [definition.schema.items])
      : [],
  );
  return {
    ...Object.fromEntries([
      ...labels,
      ...Object.entries(keywords).filter(
        ([name]) => !STRUCTURAL_KEYWORDS.test(name),
      ),
    ]),
    ...(items.length > 0 && { items: merge(items) }),
    ...(all.some(({ properties }) => isRecord(properties)) && {
      type: 'object',
      properties: Object.fromEntries(
        fields.map(([name, parts]) => [name, merge(parts)]),
      ),
      required: always.flatMap(({ required }) =>
        Array.isArray(required) ? required : [],
      ),
    }),
  };
}

/** The keywords that all schemas share, and all their choices. */
function getCommonKeywords(schemas: readonly Schema[]): Schema {
  const shared = Object.entries(schemas[0] ?? {}).filter(([name, value]) =>
    schemas.every(
      schema => canonicalJson([schema[name]]) === canonicalJson([value]),
    ),
  );
  const choices = schemas.map(schema => schema.enum);
  return {
    ...Object.fromEntries(shared),
    ...(choices.length > 0 &&
      choices.every(Array.isArray) && { enum: [...new Set(choices.flat())] }),
  };
}

function resolveRef(ref: unknown, page: Schema): unknown {
  try {
    return typeof ref === 'string' && findSchemaDefinition(ref, page);
  } catch {
    // Validation reports a broken reference as soon as its branch is active.
    return undefined;
  }
}

export function asRecord(value: unknown): Schema {
  return isRecord(value) ? value : {};
}
