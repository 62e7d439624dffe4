'use strict';
const { execFileSync } = require('node:child_process');
const fs = require('node:fs');
const { join } = require('node:path');

/**
 * Archives `parent/folder` so that the same content gives the same bytes. A Mac's bsdtar can neither sort files nor
 * override their times, so this function lists them in order, and resets their times on disk.
 *
 * @param {string} archive
 * @param {string} parent
 * @param {string} folder
 */
function writeTar(archive, parent, folder) {
  const paths = [
    '',
    ...fs.readdirSync(join(parent, folder), { recursive: true }),
  ]
    .map(path => join(folder, path))
    .sort();
  for (const path of paths) fs.lutimesSync(join(parent, path), 0, 0);
  const options = execFileSync('tar', ['--version']).includes('bsdtar')
    ? ['--format=gnutar', '--uid=0', '--gid=0']
    : ['--format=gnu', '--owner=0', '--group=0'];
  execFileSync(
    'tar',
    [
      '-cf',
      archive,
      ...options,
      '--numeric-owner',
      '--no-recursion',
      '-C',
      parent,
      '--null',
      '-T',
      '-',
    ],
    // Without the variable, macOS adds a `._` file for each file with extended attributes.
    { input: paths.join('\0'), env: { ...process.env, COPYFILE_DISABLE: '1' } },
  );
}

module.exports = { writeTar };
