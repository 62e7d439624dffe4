#!/usr/bin/env node
'use strict';
/**
 * The command of the npm package: `npx` with its tarball or git address runs `npm start` without a checkout. Data goes to
 * the folder where somebody calls it.
 */
const { homedir } = require('node:os');
const { join, resolve } = require('node:path');
const { copyProgram } = require('./lib/programCopy');

const cache = process.env.XDG_CACHE_HOME || join(homedir(), '.cache');
let program;
try {
  program = copyProgram(
    resolve(__dirname, '..'),
    join(cache, 'agent-workloads'),
  );
} catch (error) {
  console.error(`The product did not start.\n${error.message}`);
  process.exit(1);
}
process.env.AGENT_WORKLOADS_DATA_DIR ||= resolve('.agent-workloads');
require(join(program, 'scripts/start.js'));
