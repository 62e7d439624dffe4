'use strict';
/** Installs the packages of the project. It builds nothing. */
const { OLDEST_HOST_NODE } = require('./lib/nodeVersion');
const { readSettings } = require('./lib/settings');
const { install } = require('./lib/toolchain');

install(readSettings(), undefined, OLDEST_HOST_NODE).catch(error => {
  console.error(error.message);
  process.exitCode = 1;
});
