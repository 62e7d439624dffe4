'use strict';
/**
 * Loaded into a backend with `--require`. Answers each message of the parent process with the plugin's SQL statements and
 * the calls to Kubernetes since the last one.
 */
const { subscribe } = require('node:diagnostics_channel');
const { createRequire } = require('node:module');
const { join } = require('node:path');

const DATABASE = 'backstage_plugin_agent-workloads';
// The backend may be that of another checkout.
const { Client } = createRequire(join(process.cwd(), 'package.json'))('pg');

let calls = { sql: [], kubernetes: [] };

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
  process.send(calls);
  calls = { sql: [], kubernetes: [] };
});
