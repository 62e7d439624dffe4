'use strict';
/** What `npm test -- --changed` compares. */
const { execFileSync } = require('node:child_process');
const { root } = require('./settings');

/** The files that differ from where this branch left `base`: committed, uncommitted, new and deleted ones. */
function listChangedFiles(base, cwd = root) {
  const git = (...args) =>
    execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe' });
  try {
    const commit = git('merge-base', 'HEAD', base).trim();
    return [
      // A moved file affects the suites of both places.
      git('diff', '--name-only', '--no-renames', '-z', commit),
      git('ls-files', '--others', '--exclude-standard', '-z'),
    ].flatMap(output => output.split('\0').filter(Boolean));
  } catch (error) {
    throw new Error(
      `Git can't compare this checkout with ${base}. Name another branch or commit with --changed=REF, or leave out --changed.\n${error.message}`,
    );
  }
}

module.exports = { listChangedFiles };
