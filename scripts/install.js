'use strict';
/** Installs the packages of the project. It builds nothing. With `--for-pack`, only those that `npm run pack` needs. */
const { OLDEST_HOST_NODE } = require('./lib/nodeVersion');
const { readSettings } = require('./lib/settings');
const { install, installForPack } = require('./lib/toolchain');

const run = process.argv.includes('--for-pack') ? installForPack : install;
run(readSettings(), undefined, OLDEST_HOST_NODE).catch(error => {
  console.error(error.message);
  process.exitCode = 1;
});
