'use strict';
/** Renders the JSON Schema of a CRD or of the config as Markdown, with one table for each object. */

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
 * Renders a section for the object at `path`, followed by one for each object in it, whose paths start with `prefix`.
 * Throws if a field has no description, so that `npm test` fails without one.
 */
function renderSections(schema, path, prefix = `${path}.`) {
  const { properties, required = [] } = findObjectSchema(schema);
  const rows = [];
  const sections = [];
  for (const [name, field] of Object.entries(properties)) {
    const fieldPath = `${prefix}${name}${field.items ? '[]' : ''}`;
    const hasSection = Boolean(findObjectSchema(field));
    if (hasSection) sections.push(renderSections(field, fieldPath));
    const notes = listConstraints(field);
    if (required.includes(name)) notes.unshift('**required**');
    const cells = [
      hasSection ? `[\`${name}\`](#${toAnchor(fieldPath)})` : `\`${name}\``,
      formatType(field) + (notes.length > 0 ? ` (${notes.join(', ')})` : ''),
      getDescription(field, fieldPath).replaceAll('|', '\\|'),
    ];
    rows.push(`| ${cells.join(' | ')} |`);
  }
  return [
    `${path.includes('.') ? '###' : '##'} \`${path}\``,
    getDescription(schema, path),
    ['| Field | Type | Description |', '| --- | --- | --- |', ...rows].join(
      '\n',
    ),
    ...sections,
  ].join('\n\n');
}

module.exports = { getDescription, renderSections };
