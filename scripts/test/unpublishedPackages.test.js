'use strict';
const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const { existsSync, readFileSync } = require('node:fs');
const { it } = require('node:test');
const { inRoot, root } = require('../lib/settings');

/** Our scope, the root package, and the commands, which `npx` takes for packages. */
const NAME = String.raw`@agent-workloads/|agent-workloads(-policy|-for-backstage)?(?![\w./-])`;
const FETCHES = [
  String.raw`\b(npx|bunx|(npm|pnpm|yarn|bun)\b[^\n&;|]*? (add|install|i|exec|x|dlx|up|update))( [^\n&;|\x60]*?)?[ =]['"]?(${NAME}).*`,
  // As in Red Hat Developer Hub's dynamic-plugins.yaml.
  String.raw`\bpackage: *['"]?(${NAME}).*`,
  String.raw`"@agent-workloads/[\w-]+": *"(?!workspace:|file:).*`,
  String.raw`(unpkg\.com|jsdelivr\.net/npm|esm\.sh|registry\.npmjs\.org)/(${NAME}).*`,
];
const PATTERN = new RegExp(FETCHES.join('|'), 'g');
/** Yarn links the workspaces to each other. */
const WORKSPACE_FILES =
  /^(yarn\.lock|(e2e|(packages|plugins)\/[^/]+)\/package\.json)$/;
/** The section of RELEASING.md that has the commands for after the first release. */
const AFTER_RELEASE = /^## Edit the docs for the first release\n[^]*?^## /m;

function listFetches(text) {
  const joined = text.replace(/\\\n\s*/g, '');
  return [...joined.matchAll(PATTERN)]
    .filter(
      ({ 0: command, index }) =>
        // Yarn takes these from the packed files.
        !/^yarn .* add '.*@\*'/.test(command) ||
        !joined.slice(0, index).includes('`resolutions`'),
    )
    .map(([command]) => command);
}

it('nothing tells users to fetch our unpublished packages, whose names anybody could take', t => {
  for (const command of [
    'npx -p \\\n  @agent-workloads/common check',
    'Run `npx agent-workloads`.',
    'npm install --global agent-workloads-for-backstage@latest',
    "yarn --cwd packages/app add '@agent-workloads/plugin@*'",
    "- package: '@agent-workloads/plugin@1.0.0'",
    '"@agent-workloads/plugin": "^1.0.0"',
  ])
    assert.equal(listFetches(command).length, 1, command);

  let files;
  try {
    files = execFileSync('git', ['ls-files', '-z'], {
      cwd: root,
      encoding: 'utf8',
    });
  } catch {
    t.skip('needs a checkout');
    return;
  }
  const found = files
    .split('\0')
    .filter(file => file && !/\.(test\.\w+|br|png)$|^\.yarn\//.test(file))
    .filter(file => !WORKSPACE_FILES.test(file))
    .filter(file => existsSync(inRoot(file)))
    .flatMap(file => {
      const text = readFileSync(inRoot(file), 'utf8').replace(
        AFTER_RELEASE,
        '',
      );
      return text.includes('agent-workloads')
        ? listFetches(text).map(command => `${file}: ${command}`)
        : [];
    });
  assert.deepEqual(found, []);
});
