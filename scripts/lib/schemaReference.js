'use strict';
/** Renders the JSON Schema of a CRD or of the config as Markdown, with one heading for each field. */

/** Deeper headings are smaller than the text below them. */
const MAX_HEADING_LEVEL = 4;

/** Returns the schema that has a field's subfields, which may be that of a list's items or of one alternative. */
function findObjectSchema(schema) {
  if (Object.keys(schema.properties ?? {}).length > 0) return schema;
  if (schema.items) return findObjectSchema(schema.items);
  return schema.anyOf?.map(findObjectSchema).find(Boolean);
}

function formatType(schema) {
  const values = 'const' in schema ? [schema.const] : schema.enum;
  if (values) return values.map(value => `\`${value}\``).join(', ');
  if (schema.anyOf) return schema.anyOf.map(formatType).join(' or ');
  if (schema.items) return `list of ${formatType(schema.items)}`;
  if (schema.additionalProperties?.type)
    return `map of ${formatType(schema.additionalProperties)}`;
  return schema.format === 'date-time' ? 'timestamp' : schema.type ?? 'object';
}

function listConstraints(schema) {
  const { minimum, maximum, maxLength, maxItems, maxProperties } = schema;
  const maxEntries = maxItems ?? maxProperties;
  return [
    (schema.visibility ?? schema.deepVisibility) === 'secret' && 'secret',
    minimum !== undefined && maximum && `${minimum} to ${maximum}`,
    maxLength && `up to ${maxLength} characters`,
    maxEntries && `up to ${maxEntries} entries`,
  ].filter(Boolean);
}

function getDescription({ description }, path) {
  if (!description?.trim())
    throw new Error(
      `The field ${path} has no description. Say what it is, what it affects, and its default`,
    );
  return description.replace(/\s+/g, ' ');
}

/** The anchor that GitHub and MkDocs give to a field path as a heading. */
const toAnchor = path => path.toLowerCase().replace(/\W/g, '');

/**
 * Renders a section for the field at `path`, followed by one for each field in it, whose paths start with `prefix`.
 * Throws if a field has no description, so that `npm test` fails without one.
 */
function renderSections(schema, path, prefix = `${path}.`) {
  return renderField(schema, path, { prefix, rendered: new Map() });
}

/** `rendered` has the path at which each set of subfields first appeared, so that a repeated one is only a link. */
function renderField(
  schema,
  path,
  { prefix = `${path}.`, isRequired, rendered },
) {
  const notes = [
    formatType(schema),
    isRequired && '**required**',
    ...listConstraints(schema),
  ].filter(Boolean);
  const level = Math.min(path.split('.').length + 1, MAX_HEADING_LEVEL);
  const parts = [
    `${'#'.repeat(level)} \`${path}\``,
    notes.join('; '),
    getDescription(schema, path),
  ];
  const { properties, required = [] } = findObjectSchema(schema) ?? {};
  if (!properties) return parts.join('\n\n');

  const key = JSON.stringify([properties, required]);
  const first = rendered.get(key);
  if (first)
    parts.push(
      `It has the same fields as [\`${first}\`](#${toAnchor(first)}).`,
    );
  else rendered.set(key, path);
  const fields = Object.entries(properties)
    // Every object keeps its heading, because links lead there.
    .filter(([, field]) => !first || findObjectSchema(field))
    .map(([name, field]) =>
      renderField(field, `${prefix}${name}${field.items ? '[]' : ''}`, {
        isRequired: required.includes(name),
        rendered,
      }),
    );
  return [...parts, ...fields].join('\n\n');
}

module.exports = { renderSections };
