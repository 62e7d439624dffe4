'use strict';
/**
 * Reads from a JSON Schema what programs rely on.
 *
 * A program that writes data needs that its data is still accepted. A program that reads data needs that it still gets
 * the same fields and types. New values are allowed for both.
 *
 * @typedef {'write' | 'read' | 'write and read' | ''} Use What programs do with the data. If nothing, they only know the
 *   names of its fields, and its values.
 *
 * @typedef {object} Fact
 * @property {string} place Which part of the data it is about.
 * @property {string} text e.g. "accepts string"
 * @property {number} [demand] Only if programs must respect it. A higher number is stricter.
 */

const TYPES = ['array', 'boolean', 'integer', 'null', 'number', 'object'];
/** A schema without these accepts everything. */
const SHAPES = /^(type|properties|required|enum|const|allOf|anyOf|oneOf)$/;

/** Follows a `$ref`. */
const resolve = (root, { $ref }) =>
  $ref
    .slice(2)
    .split('/')
    .reduce((node, key) => node[key], root);

function typesOf(schema) {
  if (!Object.keys(schema).some(key => SHAPES.test(key)))
    return [...TYPES, 'string'];
  const types = [schema.type ?? [], schema.nullable ? 'null' : []].flat();
  return types.includes('number') ? [...types, 'integer'] : types;
}

const valuesOf = schema =>
  'const' in schema ? [schema.const] : schema.enum ?? [];

/** A boolean with both of its values only gives them names. */
const limitsValues = schema =>
  schema.type === 'boolean'
    ? valuesOf(schema).length === 1
    : valuesOf(schema).length > 0;

/** What programs must respect when they write the data. */
function limitsOf(schema) {
  const { pattern, format, required = [] } = schema;
  const rules = schema['x-kubernetes-validations'] ?? [];
  const bounds = Object.keys(schema).filter(key => /^(min|max)/.test(key));
  return [
    ...bounds.map(key => ({
      text: `has a stricter ${key}`,
      demand: key.startsWith('max') ? -schema[key] : schema[key],
    })),
    ...[
      ...required.map(name => `needs ${name}`),
      ...rules.map(({ rule }) => `has the rule ${rule}`),
      ...(pattern ? [`has the pattern ${pattern}`] : []),
      ...(format ? [`has the format ${format}`] : []),
      ...(limitsValues(schema) ? ['accepts only some values'] : []),
      ...(schema.additionalProperties === false ? ['has no other fields'] : []),
    ].map(text => ({ text, demand: 0 })),
  ];
}

/** Leaves out the facts about its fields. */
function ownFacts(schema, use) {
  const types = typesOf(schema);
  return [
    ...('default' in schema
      ? [{ text: `has the default ${JSON.stringify(schema.default)}` }]
      : []),
    ...(use.includes('write')
      ? [
          ...types.map(type => ({ text: `accepts ${type}` })),
          ...limitsOf(schema),
        ]
      : []),
    ...(use.includes('read')
      ? types.map(type => ({ text: `can be ${type}`, demand: 0 }))
      : []),
  ];
}

/**
 * @param {object} schema
 * @param {object} context
 * @param {string} context.place
 * @param {Use} [context.use]
 * @param {object} [context.root] of each `$ref`
 * @param {string[]} [context.open] Each `$ref` around the schema, because a schema can contain itself.
 * @param {(name: string) => boolean} [context.covers] Which fields count. Default: all.
 * @returns {Fact[]}
 */
function factsOf(
  schema,
  { place, use = '', root = schema, open = [], covers = () => true },
) {
  const inner = (part, name = '', refs = open) =>
    factsOf(part, { place: place + name, use, root, open: refs, covers });
  const { $ref, properties = {}, required = [], items } = schema;
  if ($ref)
    return open.includes($ref)
      ? []
      : inner(resolve(root, schema), '', [...open, $ref]);

  const { additionalProperties: others, dependencies = {} } = schema;
  const forms = ['allOf', 'anyOf', 'oneOf'].flatMap(key => schema[key] ?? []);
  return [
    ...ownFacts(schema, use).map(fact => ({ place, ...fact })),
    ...valuesOf(schema).map(value => ({
      place: `The values of ${place}`,
      text: `include ${JSON.stringify(value)}`,
    })),
    ...[...forms, ...Object.values(dependencies)].flatMap(form => inner(form)),
    ...(items ? inner(items, '[]') : []),
    ...(typeof others === 'object' ? inner(others, ' > *') : []),
    ...Object.entries(properties)
      .filter(([name]) => covers(name))
      .flatMap(([name, field]) => [
        { place, text: `has ${name}` },
        ...(use.includes('read') && !required.includes(name)
          ? [{ place: `${place} > ${name}`, text: 'can be missing', demand: 0 }]
          : []),
        ...inner(field, ` > ${name}`),
      ]),
  ];
}

module.exports = { factsOf, resolve };
