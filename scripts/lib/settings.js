'use strict';
const { existsSync } = require('node:fs');
const { join, resolve } = require('node:path');

const root = resolve(__dirname, '../..');
/** The system uses higher ports for outgoing connections, so that they may be taken at any time. */
const LAST_PORT = 32767;
const CLUSTER_PORTS = 6;

function portFrom(env, name, fallback, last = LAST_PORT) {
  const text = env[name];
  if (!text) return fallback;
  const port = Number(text);
  if (!/^\d+$/.test(text) || port < 1024 || port > last) {
    throw new Error(
      `${name} is "${text}"; it must be a number from 1024 to ${last}.`,
    );
  }
  return port;
}

/**
 * Reads the data folder and the ports of this run from the environment.
 * @param {NodeJS.ProcessEnv} env
 */
function readSettings(env = process.env) {
  const base = portFrom(
    env,
    'AGENT_WORKLOADS_PORT_BASE',
    21000,
    LAST_PORT - CLUSTER_PORTS,
  );
  const dataDir = resolve(
    root,
    env.AGENT_WORKLOADS_DATA_DIR || '.agent-workloads',
  );
  return {
    root,
    dataDir,
    logsDir: join(dataDir, 'logs'),
    pidsDir: join(dataDir, 'pids'),
    base,
    ports: {
      'the Kubernetes API': base + 1,
      'the S3 server': base + 2,
      PostgreSQL: base + 3,
      Chrome: base + 4,
      'the model server': base + 5,
      'the sample shop': base + 6,
    },
    portalPort: portFrom(env, 'AGENT_WORKLOADS_PORTAL_PORT', 7007),
    namespace: 'agent-workloads-demo',
    kubeconfig: join(dataDir, 'kubeconfig'),
  };
}

/**
 * Joins a path to the root of the project.
 * @param {string[]} parts
 */
const inRoot = (...parts) => join(root, ...parts);

/** Checks a path below the root of the project. */
const exists = (...parts) => existsSync(inRoot(...parts));

/** The arguments with which Node.js runs the product's TypeScript. */
const WITH_TYPESCRIPT = [
  // V8 would start with little room for new objects, and keep collecting them while the code loads.
  '--min-semi-space-size=32',
  '--require',
  inRoot('scripts/lib/registerTypeScript.js'),
];

/** For tools that make many objects and forget them at once. With more room for those, Node.js collects less often. */
const NODE_OPTIONS = `${
  process.env.NODE_OPTIONS ?? ''
} --max-semi-space-size=64`;

module.exports = {
  NODE_OPTIONS,
  WITH_TYPESCRIPT,
  root,
  readSettings,
  inRoot,
  exists,
};
