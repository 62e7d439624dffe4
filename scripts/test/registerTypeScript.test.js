'use strict';
const assert = require('node:assert/strict');
const { spawnSync } = require('node:child_process');
const { hash } = require('node:crypto');
const fs = require('node:fs');
const { tmpdir } = require('node:os');
const { join } = require('node:path');
const { after, it } = require('node:test');
const { lastWords } = require('../lib/commands');
const { WITH_TYPESCRIPT, inRoot } = require('../lib/settings');

const folder = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'typescript-')));
const file = join(folder, 'main.ts');
const entry = inRoot(
  'node_modules/.cache/agent-workloads/code',
  hash('sha1', file),
);
after(() =>
  [folder, entry].forEach(path => fs.rmSync(path, { recursive: true })),
);

function run(source) {
  fs.writeFileSync(file, source);
  // Neither the time nor the size may decide.
  fs.utimesSync(file, 0, 0);
  return spawnSync(process.execPath, [...WITH_TYPESCRIPT, file], {
    encoding: 'utf8',
  });
}

it('transpiles a file again only after an edit', () => {
  const print = word =>
    `console.log('${word}' as string, Object.keys(require.cache).some(path => path.endsWith('@swc/core/index.js')));`;
  assert.equal(run(print('old')).stdout, 'old true\n');
  assert.equal(run(print('old')).stdout, 'old false\n');
  assert.equal(run(print('new')).stdout, 'new true\n');
});

it('names the lines of the source in a stack trace, also from the cache', () => {
  const source =
    'interface A {\n  a: 1;\n}\n\n\n\nconsole.log(new Error().stack);';
  assert.match(run(source).stdout, /main\.ts:7:13/);
  assert.match(run(source).stdout, /main\.ts:7:13/);
});

it('names the line of a syntax error in what a failed start prints', () => {
  const { stderr } = run(
    `${'f();\n'.repeat(9)}const x: = ;${'\nf();'.repeat(9)}`,
  );
  assert.match(lastWords(stderr), /main\.ts.*:10:/);
});

it('ignores a cache entry that a crash has truncated', () => {
  const source = "console.log('whole');";
  run(source);
  fs.truncateSync(entry, 10);
  assert.equal(run(source).stdout, 'whole\n');
});
