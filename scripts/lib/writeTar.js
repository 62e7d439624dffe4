'use strict';
const fs = require('node:fs');
const { join } = require('node:path');
const { createSync } = require('tar');

/**
 * Archives `parent/folder` so that the same content gives the same bytes.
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
  const reproducible = { portable: true, noMtime: true, noDirRecurse: true };
  createSync({ file: archive, cwd: parent, ...reproducible }, paths);
}

module.exports = { writeTar };
