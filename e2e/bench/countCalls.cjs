'use strict';
/**
 * Loaded into a backend with `--require`. Answers each message of the parent process with the plugin's SQL statements, the
 * calls to Kubernetes and the CPU time since the last one.
 */
const { subscribe } = require('node:diagnostics_channel');
const { createRequire } = require('node:module');
const { join } = require('node:path');

const DATABASE = 'backstage_plugin_agent-workloads';
// The backend may be that of another checkout.
const { Client } = createRequire(join(process.cwd(), 'package.json'))('pg');

let calls = { sql: [], kubernetes: [] };
let cpuBefore = process.cpuUsage();

const { query } = Client.prototype;
Client.prototype.query = function countQuery(config, ...rest) {
  if (this.database === DATABASE) calls.sql.push(config.text ?? config);
  return query.call(this, config, ...rest);
};

function countRequest({ request: { method, path } }) {
  if (/^\/(api\/v1|apis)\//.test(path))
    calls.kubernetes.push(`${method} ${path}`);
}
subscribe('undici:request:create', countRequest);
subscribe('http.client.request.start', countRequest);

// Worker threads load this file too, and get no messages.
process.on('message', () => {
  const { user, system } = process.cpuUsage(cpuBefore);
  process.send({ ...calls, cpu: (user + system) / 1000 });
  cpuBefore = process.cpuUsage();
  calls = { sql: [], kubernetes: [] };
});
