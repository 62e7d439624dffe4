'use strict';
/** Finds names that users write and that no schema lists. A release has those that its documents show. */

const GUIDES = /^(README|docs\/(how-to|tutorial)\/.*)\.md$/;
const REFERENCE = /^docs\/reference\/.*\.md$/;
const READMES = /^(packages|plugins|templates)\/[^/]+\/README\.md$/;
/** Each environment has a copy of this pipeline. */
const PIPELINE = /^templates\/.*\/workflowtemplate\.yaml$/;
const PRODUCT =
  /^(app-config|install|packages|plugins|scripts|templates).*(?<!\.md)$/;

const WORDS = new RegExp(
  [
    'agent-workloads\\.io/[a-z][-a-z]*\\b', // labels and annotations
    '\\bagent_workloads(\\.[a-z_]+)+', // policies and metrics
    '(?<=- name: )[A-Z]+\\b', // environment variables of steps
    '\\b[A-Z][A-Z0-9]*(_[A-Z0-9]+)+\\b', // other environment variables, conditions of permissions
  ].join('|'),
  'g',
);

const textOf = (files, ...places) =>
  [...files]
    .filter(([path]) => places.some(place => place.test(path)))
    .map(([, text]) => text)
    .join('\n');

const wordsOf = (...input) => new Set(textOf(...input).match(WORDS));

/** Finds the commands, and the options in their help. */
function commandsOf(files) {
  const { scripts = {} } = JSON.parse(files.get('package.json'));
  const programs = [...files].filter(([path]) => /\.(js|sh)$/.test(path));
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

/** A guide shows an option if it has the command and the option. */
const showsCommand = guides => name =>
  name.split(/ (?=--)/).every(part => guides.includes(part));

/**
 * @param {Map<string, string>} files
 * @param {boolean} isRelease
 */
function findNames(files, isRelease) {
  const words = wordsOf(files, PRODUCT);
  const commands = commandsOf(files);
  return isRelease
    ? [
        ...words.intersection(
          wordsOf(files, GUIDES, REFERENCE, READMES, PIPELINE),
        ),
        ...commands.filter(showsCommand(textOf(files, GUIDES))),
      ]
    : [...words, ...commands];
}

module.exports = { findNames };
