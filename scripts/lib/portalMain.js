// @ts-check
'use strict';
/**
 * The portal's process. It loads the backend's packages while the cluster starts and the pages are built. Then it reads
 * the variables that depend on the cluster from standard input, as JSON, and starts the backend.
 */
const { createRequire } = require('node:module');
const { json } = require('node:stream/consumers');
const { inRoot } = require('./settings');

const requireInBackend = createRequire(inRoot('packages/backend/package.json'));

for (const name of Object.keys(requireInBackend('./package.json').dependencies))
  if (/^@(backstage|agent-workloads)\/.*backend/.test(name))
    requireInBackend(name);

json(process.stdin).then(variables => {
  Object.assign(process.env, variables);
  requireInBackend('./src/index.ts');
});
