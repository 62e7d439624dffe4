'use strict';
const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const fs = require('node:fs');
const { test } = require('node:test');
const { parse } = require('yaml');
const { exists, inRoot, root } = require('../lib/settings');

/** The one module for processes, and what runs only with the real cluster. */
const LINUX_ONLY = [
  'scripts/lib/processIdentity.js',
  'scripts/lib/clusterMachine.js',
  'scripts/lib/machineState.js',
  'scripts/test/machineState.test.js',
  'e2e/cluster/',
  'CONTRIBUTING.md', // only where it sets up a minimal Debian
];

test(
  'only one module and the scripts of the real cluster read the processes of Linux',
  { skip: !exists('.git') && 'needs a checkout' },
  () => {
    const files = execFileSync(
      'git',
      ['grep', '-lIE', '/[p]roc([^a-zA-Z]|$)'],
      {
        cwd: root,
        encoding: 'utf8',
      },
    );
    const others = files
      .trim()
      .split('\n')
      .filter(file => !file.startsWith('.yarn/'))
      .filter(file => !LINUX_ONLY.some(allowed => file.startsWith(allowed)));
    assert.deepEqual(others, []);
  },
);

test('each package with builds for Linux has builds for both processors of Macs', () => {
  const lock = parse(fs.readFileSync(inRoot('yarn.lock'), 'utf8'));
  const conditions = new Map(
    Object.entries(lock).flatMap(([names, entry]) =>
      names.split(', ').map(name => [name, entry.conditions]),
    ),
  );
  const packages = Object.values(lock)
    .map(({ resolution, dependencies = {} }) => ({
      resolution,
      builds: Object.entries(dependencies).flatMap(
        ([name, range]) => conditions.get(`${name}@${range}`) ?? [],
      ),
    }))
    .filter(({ builds }) => builds.some(build => build.includes('os=linux')));
  const lacking = packages.filter(({ builds }) =>
    ['arm64', 'x64'].some(cpu => !builds.includes(`os=darwin & cpu=${cpu}`)),
  );
  assert.ok(packages.some(({ resolution }) => /postgres/.test(resolution)));
  assert.deepEqual(lacking, []);
});
