'use strict';
/** Gets the files of a version. */
const { execFileSync, spawnSync } = require('node:child_process');
const fs = require('node:fs');
const { join } = require('node:path');
const { inRoot } = require('../lib/settings');

/** Programs that follow the user docs of this release keep working. */
const BASELINE = 'ee83c2fe';
/** What any of these stored opens in every later version. Each has a recording in e2e/upgrade. */
const RELEASES = [
  '0a21568', // 0.1.0
  'c36184e4', // 0.2.0
  '15110028', // 0.2.0
  '4aff8503', // 0.2.0
  '47d01907', // 0.3.0
  '0723820a', // 0.4.0
  '24e77f59', // 0.5.0
  '4f77c68f', // 0.6.0
  '964efdf1', // 0.7.0
  'ee83c2fe', // 0.8.0
];
/** The releases that tests upgrade from. CI takes only the oldest and the newest, so that releases don't slow it down. */
const UPGRADED_RELEASES = process.env.AGENT_WORKLOADS_FEWER_VARIANTS
  ? RELEASES.filter((_, index) => index === 0 || index === RELEASES.length - 1)
  : RELEASES;
const FILES =
  '{*,{docs,examples,install,packages,plugins,scripts,templates}/**/*}';
const IGNORED = [
  ...['**/node_modules', '**/dist', '**/*.test.*', '**/__testUtils__'],
  // It has names that are gone.
  'scripts/compatibility',
];
const COMMON = 'agent-workloads-common';

/** Returns why git can't show the release. Empty if it can. */
function whyMissing(release) {
  const { error, stderr } = spawnSync(
    'git',
    ['cat-file', '-e', `${release}^{commit}`],
    { cwd: inRoot(), encoding: 'utf8' },
  );
  return error?.message ?? stderr.trim();
}

/** Writes a release into a new folder, where its code can run. */
function unpack(release) {
  // From here, Node.js finds the installed packages.
  const folder = fs.mkdtempSync(inRoot('node_modules/.release-'));
  const input = execFileSync('git', ['archive', release], {
    cwd: inRoot(),
    maxBuffer: Infinity,
  });
  execFileSync('tar', ['-x', '-C', folder], { input });
  // This package has to be the released one.
  const scope = join(folder, 'node_modules/@agent-workloads');
  fs.mkdirSync(scope, { recursive: true });
  fs.symlinkSync(
    join(folder, 'plugins', COMMON),
    join(scope, `backstage-plugin-${COMMON}`),
  );
  return folder;
}

/** Returns the text of each file by its path. */
const readFiles = folder =>
  new Map(
    fs
      .globSync(FILES, { cwd: folder, exclude: IGNORED })
      .filter(path => fs.statSync(join(folder, path)).isFile())
      .map(path => [path, fs.readFileSync(join(folder, path), 'utf8')]),
  );

module.exports = {
  BASELINE,
  RELEASES,
  UPGRADED_RELEASES,
  readFiles,
  unpack,
  whyMissing,
};
