'use strict';
/** Finds the interfaces in the files that describe them. */
const { createHash } = require('node:crypto');
const { basename, dirname } = require('node:path/posix');
const { parse, parseAllDocuments } = require('yaml');
const { readExports } = require('./declarations');
const { findNames } = require('./names');
const { readRestApi } = require('./rest');

/**
 * @typedef {object} Interface
 * @property {string} name
 * @property {object} [schema] Default: only the name is an interface.
 * @property {import('./schemas').Use} [use]
 * @property {object} [root] of each `$ref` in the schema
 * @property {string[]} [shownAs] It is covered only if the release's docs show one of these. Default: always, as for the
 *   references that the docs point to or are generated from.
 * @property {boolean} [onlyShownFields] A field is covered only if the release's docs show its name.
 */

const named = names => names.map(name => ({ name }));

/** Makes a reader for files that describe one interface each. */
const readAs = (use, readSchema) => (text, path) =>
  [{ name: path, use, schema: readSchema(text) }];

function readResource(text) {
  const { spec } = parse(text);
  if (!spec) return [];
  const { kind, plural, shortNames } = spec.names;
  return spec.versions
    .filter(({ served }) => served)
    .flatMap(({ name, schema, additionalPrinterColumns: columns }) => [
      {
        name: `${kind} ${name}`,
        use: 'write and read',
        schema: schema.openAPIV3Schema,
      },
      ...named([plural, ...shortNames].map(each => `kubectl get ${each}`)),
      // Programs read columns by their place.
      ...named(
        columns.map(
          (column, i) => `${kind}: ${column.name} in column ${i + 1}`,
        ),
      ),
    ]);
}

function readReport(text, path) {
  const [, packageName] = /API Report File for "(.*)"/.exec(text);
  const [, code] = /```ts\n([^]*)```/.exec(text);
  const entry = path.includes('-alpha') ? '/alpha' : '';
  return [...readExports(code)].map(([name, schema]) => ({
    name: `${name} from ${packageName}${entry}`,
    schema,
    // A default export is imported by the package's name.
    shownAs: [name === 'default' ? `${packageName}${entry}` : name],
    onlyShownFields: true,
  }));
}

function readInstalled(text, path) {
  const objects = path.endsWith('.yaml') ? parseAllDocuments(text) : [];
  const [folder, file] = [dirname(path), basename(path)];
  // The docs name a kustomization by its folder, and a release file without one.
  const aliases = [
    ...(file === 'kustomization.yaml' ? [folder] : []),
    ...(folder === 'install' ? [file] : []),
  ];
  return [
    { name: path, shownAs: [path, ...aliases] },
    { name: `${folder}/`, shownAs: [folder] },
    ...objects
      .map(object => object.toJS())
      .filter(object => object?.metadata?.name)
      .map(({ kind, metadata }) => ({
        name: `${kind} ${metadata.name} in install/`,
        shownAs: [metadata.name],
      })),
  ];
}

const readTemplate = (text, path) => [
  {
    name: path,
    use: 'write',
    schema: { allOf: parse(text).spec.parameters },
    shownAs: [basename(dirname(path))],
    onlyShownFields: true,
  },
];

function readMigration(text, path) {
  const digest = createHash('sha256').update(text).digest('hex');
  return named([`${path} with the digest ${digest.slice(0, 12)}`]);
}

/** @type {[RegExp, (text: string, path: string) => Interface[]][]} */
const READERS = [
  [/^plugins\/.*\/openapi\.yaml$/, readRestApi],
  [/^plugins\/.*\/crds\//, readResource],
  [/^plugins\/.*\.api\.md$/, readReport],
  [/^plugins\/.*\/migrations\//, readMigration],
  [/^install\//, readInstalled],
  [
    /^plugins\/.*\/config\.d\.ts$/,
    readAs('write', text => readExports(text).get('Config')),
  ],
  // Agents write these files, and read the others.
  [
    /^plugins\/.*\/schemas\/(proposal|result)\.json$/,
    readAs('write', JSON.parse),
  ],
  [
    /^plugins\/.*\/schemas\/(?!(proposal|result)\.)/,
    readAs('read', JSON.parse),
  ],
  [/^templates\/[^/]+\/template\.yaml$/, readTemplate],
  [
    /^(plugins\/[^/]+\/)?package\.json$/,
    text =>
      Object.keys(JSON.parse(text).bin ?? {}).map(name => ({
        name,
        shownAs: [name],
      })),
  ],
];

/**
 * @param {Map<string, string>} files
 * @param {import('./docs').Docs} [docs] Only for a release.
 * @returns {Interface[]}
 */
const findInterfaces = (files, docs) => [
  ...READERS.flatMap(([places, read]) =>
    [...files]
      .filter(([path]) => places.test(path))
      .flatMap(([path, text]) => read(text, path)),
  ),
  ...named(findNames(files, docs)),
];

module.exports = { findInterfaces };
