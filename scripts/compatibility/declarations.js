'use strict';
/** Reads TypeScript declarations as JSON Schemas: the members of each exported name, and simple types. */
const ts = require('typescript');

const TYPES = {
  [ts.SyntaxKind.StringKeyword]: 'string',
  [ts.SyntaxKind.NumberKeyword]: 'number',
  [ts.SyntaxKind.BooleanKeyword]: 'boolean',
};

const nameOf = ({ name }) => name.text ?? name.getText();

function objectOf(members) {
  const named = members.filter(({ name }) => name);
  // The rest of an extension is from Backstage.
  const config = named.find(member => nameOf(member) === 'configInput');
  if (config) return schemaOf(config);
  const others = members.find(ts.isIndexSignatureDeclaration);
  return {
    type: 'object',
    properties: Object.fromEntries(
      named.map(member => [nameOf(member), schemaOf(member)]),
    ),
    required: named.filter(member => !member.questionToken).map(nameOf),
    ...(others && { additionalProperties: schemaOf(others.type) }),
  };
}

/** Reads a type, or what has one. Other types than these accept everything, e.g. functions. */
function schemaOf(node) {
  if (TYPES[node.kind]) return { type: TYPES[node.kind] };
  if (node.members) return objectOf(node.members);
  if (ts.isLiteralTypeNode(node) && ts.isStringLiteral(node.literal))
    return { type: 'string', const: node.literal.text };
  if (ts.isArrayTypeNode(node) || node.typeName?.getText() === 'Array') {
    const [items = node.elementType] = node.typeArguments ?? [];
    return { type: 'array', items: schemaOf(items) };
  }
  const inner =
    node.types ?? node.elements ?? node.typeArguments ?? node.type ?? [];
  const parts = node.parameters ? [] : [inner].flat();
  return parts.length > 0 ? { anyOf: parts.map(schemaOf) } : {};
}

/** Returns the schema of each exported name. */
function readExports(text) {
  const { statements } = ts.createSourceFile(
    'exports.d.ts',
    text,
    ts.ScriptTarget.Latest,
    true,
  );
  const declarationsIn = node => node.declarationList?.declarations ?? [node];
  const schemas = new Map(
    statements
      .flatMap(declarationsIn)
      .filter(({ name }) => name)
      .map(node => [nameOf(node), schemaOf(node)]),
  );
  const names = statements.flatMap(node => {
    if (ts.isExportAssignment(node)) return [['default', node.expression.text]];
    if (ts.isExportDeclaration(node))
      return node.exportClause.elements.map(({ name, propertyName = name }) => [
        name.text,
        propertyName.text,
      ]);
    return node.getText().startsWith('export')
      ? declarationsIn(node).map(each => [nameOf(each), nameOf(each)])
      : [];
  });
  return new Map(names.map(([name, own]) => [name, schemas.get(own) ?? {}]));
}

module.exports = { readExports };
