'use strict';
/** Finds names that users write and that no schema lists. A release has those that its documents show. */

const PRODUCT =
  /^(app-config|install|packages|plugins|scripts|templates).*(?<!\.md)$/;

/** This page leaves out the prefix of its names. */
const ANNOTATIONS = 'docs/reference/annotations.md';

const INSTALLER_OPTIONS = 'packages/installer/src/options.ts';

const WORDS = new RegExp(
  [
    'agent-workloads\\.io/[a-z][-a-z]*\\b', // labels and annotations
    '\\bagent_workloads(\\.[a-z_]+)+', // policies and metrics
    '(?<=- name: )[A-Z]+\\b', // environment variables of steps
    '\\b[A-Z][A-Z0-9]*(_[A-Z0-9]+)+\\b', // other environment variables, conditions of permissions
  ].join('|'),
  'g',
);

const wordsOf = text => new Set(text.match(WORDS));

const annotationsOf = files =>
  [...(files.get(ANNOTATIONS) ?? '').matchAll(/`([a-z][-a-z]*)`/g)].map(
    ([, name]) => `agent-workloads.io/${name}`,
  );

/** Finds the commands, and the options in their help. */
function commandsOf(files) {
  const { scripts = {} } = JSON.parse(files.get('package.json'));
  const programs = [...files]
    // That script runs the installer.
    .map(([path, text]) => [
      path === INSTALLER_OPTIONS ? 'scripts/add-to-backstage.js' : path,
      text,
    ])
    .filter(([path]) => /\.(js|sh)$/.test(path));
  return [
    ...Object.keys(scripts).map(name =>
      ['start', 'test'].includes(name) ? `npm ${name}` : `npm run ${name}`,
    ),
    ...programs.flatMap(([path, text]) => {
      const [, command = path] =
        /Usage: (npm start|npm run \S+)/.exec(text) ?? [];
      const options = [...text.matchAll(/^ *(--[a-z][-a-z]*)[ )]/gm)];
      return [path, ...options.map(([, name]) => `${command} ${name}`)];
    }),
  ];
}

/** The docs show an option if they have the command and the option. */
const showsCommand = docs => name => name.split(/ (?=--)/).every(docs.shows);

/**
 * @param {Map<string, string>} files
 * @param {import('./docs').Docs} [docs] Only for a release.
 */
function findNames(files, docs) {
  const words = wordsOf(
    [...files]
      .filter(([path]) => PRODUCT.test(path))
      .map(([, text]) => text)
      .join('\n'),
  );
  const commands = commandsOf(files);
  return docs
    ? [
        ...words.intersection(
          new Set([...wordsOf(docs.text), ...annotationsOf(files)]),
        ),
        ...commands.filter(showsCommand(docs)),
      ]
    : [...words, ...commands];
}

module.exports = { findNames };
