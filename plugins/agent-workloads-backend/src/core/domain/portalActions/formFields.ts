import { findSchemaDefinition } from '@rjsf/utils';
import { canonicalJson } from '../digest';
import { isRecord } from '../run/nodeShape';

export type Schema = Record<string, unknown>;

const STRUCTURE =
  /^(\$ref|allOf|anyOf|oneOf|if|then|else|dependencies|backstage:.*)$/;

/** One of the schemas that describe a value in a template's form. */
export interface Definition {
  schema: Schema;
  /** The page of the form, which `$ref` is relative to. */
  page: Schema;
  /** True if it applies only in some branches. */
  isConditional?: boolean;
}

export function definitionsOfPages(pages: readonly Schema[]): Definition[] {
  return pages.map(page => ({ schema: page, page }));
}

/** Adds the schemas of all branches, active or not. The form library only resolves the active ones. */
export function withBranches(
  definitions: readonly Definition[],
  seen = new Set<Schema>(),
): Definition[] {
  return definitions.flatMap(definition => {
    const { schema, page } = definition;
    if (seen.has(schema)) return [];
    const { $ref, allOf, anyOf, oneOf, then, dependencies } = schema;
    const dependent = isRecord(dependencies) ? Object.values(dependencies) : [];
    const branches = [anyOf, oneOf, then, schema.else, ...dependent];
    const parts = [
      ...within(definition, [resolveRef($ref, page), allOf]),
      ...within({ ...definition, isConditional: true }, branches),
    ];
    return [definition, ...withBranches(parts, new Set(seen).add(schema))];
  });
}

/** The definitions of an object's fields, by name. */
export function fieldsOf(
  definitions: readonly Definition[],
): Map<string, Definition[]> {
  const fields = new Map<string, Definition[]>();
  for (const definition of definitions) {
    const { properties } = definition.schema;
    for (const [name, field] of Object.entries(recordIn(properties)))
      fields.set(name, [
        ...(fields.get(name) ?? []),
        ...within(definition, [field]),
      ]);
  }
  return fields;
}

/** The definitions of the schemas among `parts`, which belong to `parent`. */
export function within(parent: Definition, parts: unknown[]): Definition[] {
  return parts
    .flat()
    .filter(isRecord)
    .map(schema => ({ ...parent, schema }));
}

/**
 * One schema with the fields of all pages and branches, so that an approver who switches a branch can set its fields. Where
 * branches disagree it is permissive, because every edit is also validated against the real form.
 */
export function mergeBranches(
  given: readonly Definition[],
  ancestors: readonly Schema[] = [],
): Schema {
  const definitions = withBranches(given);
  const all = definitions.map(({ schema }) => schema);
  // A recursive schema has no finite form.
  if (all.some(schema => ancestors.includes(schema))) return {};
  const merge = (parts: Definition[]) =>
    mergeBranches(parts, [...ancestors, ...all]);
  const always = definitions
    .filter(({ isConditional }) => !isConditional)
    .map(({ schema }) => schema);
  const keywords: Schema = Object.assign(
    {},
    ...(always.length > 0 ? always : [commonKeywords(all)]),
  );
  const labels = ['type', 'title', 'description'].flatMap(name => {
    const values = new Set(all.flatMap(schema => schema[name] ?? []));
    return values.size === 1 ? [[name, ...values]] : [];
  });
  const fields = [...fieldsOf(definitions)];
  const items = definitions.flatMap(one =>
    isRecord(one.schema.items) ? within(one, [one.schema.items]) : [],
  );
  return {
    ...Object.fromEntries([
      ...labels,
      ...Object.entries(keywords).filter(([name]) => !STRUCTURE.test(name)),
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
function commonKeywords(schemas: readonly Schema[]): Schema {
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

export function recordIn(value: unknown): Schema {
  return isRecord(value) ? value : {};
}
