/** The parts of a CustomResourceDefinition's structural schema that are used here. */
export interface Schema {
  type?: string;
  properties?: Record<string, Schema>;
  additionalProperties?: boolean | Schema;
  items?: Schema;
  default?: unknown;
  format?: string;
  required?: string[];
  'x-kubernetes-preserve-unknown-fields'?: boolean;
  'x-kubernetes-int-or-string'?: boolean;
  'x-kubernetes-list-type'?: 'atomic' | 'set' | 'map';
  'x-kubernetes-list-map-keys'?: string[];
  'x-kubernetes-map-type'?: 'atomic' | 'granular';
  'x-kubernetes-validations'?: CelRule[];
  [keyword: string]: unknown;
}

/** One entry of x-kubernetes-validations. */
export interface CelRule {
  rule: string;
  message?: string;
}

/** JSON objects, as opposed to arrays and scalars. */
export type Json = Record<string, unknown>;

/** Narrows to a JSON object. */
export const isJson = (value: unknown): value is Json =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The schema of a field of an object, if there is one. */
export function schemaOfField(
  schema: Schema | undefined,
  field: string,
): Schema | undefined {
  const own = schema?.properties;
  if (own && Object.hasOwn(own, field)) return own[field];
  const { additionalProperties } = schema ?? {};
  return typeof additionalProperties === 'object'
    ? additionalProperties
    : undefined;
}

/** The key of an item in a list of type map. */
export function listMapKey(schema: Schema, item: unknown): string {
  const keys = schema['x-kubernetes-list-map-keys'] ?? [];
  return JSON.stringify(
    keys.map(key => (isJson(item) ? (item[key] ?? null) : null)),
  );
}

/** Appends a field to a path. */
export const child = (path: string, field: string) =>
  path === '' ? field : `${path}.${field}`;

/** Visits a value and everything in it that the schema knows, from the outside to the inside. */
export function* partsOf(
  schema: Schema,
  value: unknown,
  path = '',
): Generator<{ schema: Schema; value: unknown; path: string }> {
  yield { schema, value, path };
  if (Array.isArray(value)) {
    const { items } = schema;
    if (!items) return;
    for (const [i, item] of value.entries()) {
      yield* partsOf(items, item, `${path}[${i}]`);
    }
  } else if (isJson(value)) {
    for (const [field, item] of Object.entries(value)) {
      const known = schemaOfField(schema, field);
      if (known) yield* partsOf(known, item, child(path, field));
    }
  }
}
