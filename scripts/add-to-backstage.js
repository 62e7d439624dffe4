'use strict';
/** Runs the installer that `npm run pack` has built in this checkout. Its source is in packages/installer. */
const fs = require('node:fs');
const { inRoot, readSettings } = require('./lib/settings');

const program = inRoot('tarballs/installer/package/bin/main.js');
if (fs.existsSync(program)) {
  // `--example` uses this checkout's embedded cluster.
  process.env.AGENT_WORKLOADS_DATA_DIR = readSettings().dataDir;
  require(program);
} else {
  console.error(`There is no ${program}. First run \`npm run pack\`.`);
  process.exitCode = 1;
}
