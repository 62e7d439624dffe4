'use strict';
/** Starts and stops the real cluster of e2e/cluster with its scripts. */
const fs = require('node:fs');
const { homedir } = require('node:os');
const { join } = require('node:path');
const { run } = require('./commands');
const { aliveRecord, removeRecord, writeRecord } = require('./processes');
const { identify } = require('./processIdentity');
const { step } = require('./progress');
const { inRoot } = require('./settings');

/** The folder for the cluster's programs and state. Keep it the same as in env.sh. */
function clusterDir(env = process.env) {
  return (
    env.AGENT_WORKLOADS_CLUSTER_DIR ||
    join(
      env.XDG_CACHE_HOME || join(homedir(), '.cache'),
      'agent-workloads-cluster',
    )
  );
}

const kubeconfigOf = dir => join(dir, 'kubeconfig/admin.kubeconfig');

/** True while the cluster's changes to the machine are in place. */
const machineIsChanged = () =>
  fs.existsSync(join(clusterDir(), 'machine-changed'));

/** True if any part of the cluster runs. */
function isRunning() {
  const folder = join(clusterDir(), 'run');
  if (!fs.existsSync(folder)) return false;
  return fs
    .readdirSync(folder)
    .filter(name => name.endsWith('.pid'))
    .some(name => {
      const [pid, started] = fs
        .readFileSync(join(folder, name), 'utf8')
        .trim()
        .split(' ');
      return identify(pid)?.startTime === started;
    });
}

/** Reserves the cluster's folder for this process. Throws if another start, stop or test run uses it. */
function claimCluster() {
  const file = join(clusterDir(), 'claim.json');
  const other = aliveRecord(file);
  if (other) {
    throw new Error(
      `Process ${
        other.pid
      } starts, stops or tests the cluster in ${clusterDir()} at this moment. Wait for it, or take another folder with AGENT_WORKLOADS_CLUSTER_DIR (one cluster runs at a time).`,
    );
  }
  fs.mkdirSync(clusterDir(), { recursive: true });
  writeRecord(file, process.pid, false);
  process.once('exit', () => removeRecord(file));
}

/** The scripts in their order. Each script skips work that is done. */
const UP = [
  ["fetching Debian's packages", 'debian.sh'],
  [
    "building the cluster's programs (10 to 15 minutes the first time)",
    'build.sh',
  ],
  ['fetching Kubernetes, Browserless, LiteLLM and Chromium', 'fetch.sh'],
  ['starting the control plane and the node', 'up.sh'],
  ['installing Argo', 'argo.sh'],
  ['starting the services', 'services.sh'],
  ['installing the environments', 'environments.sh'],
];

/** Runs one script. Writes its output to the cluster's log folder, and shows the last line as progress. */
function runScript(name, args, { tools, signal, say }) {
  const dir = clusterDir();
  return run('bash', [inRoot('e2e/cluster', name), ...args], {
    env: {
      ...tools.env,
      AGENT_WORKLOADS_CLUSTER_DIR: dir,
    },
    // outside the state folder, which a wipe removes
    logFile: join(dir, 'script-logs', `${name}.log`),
    onLine: line => say?.(line.slice(0, 60)),
    signal,
  });
}

/** Fetches the programs that the scripts need. */
const fetchTools = ({ tools, signal }) =>
  step("fetching Debian's tools", say =>
    runScript('debian.sh', ['tools'], { tools, signal, say }),
  );

/** Starts the missing parts of the cluster, up to the script `last`. */
async function clusterUp({ tools, signal, last }) {
  fs.mkdirSync(clusterDir(), { recursive: true });
  for (const [label, script] of UP) {
    await step(label, say => runScript(script, [], { tools, signal, say }));
    if (script === last) break;
  }
  const argo = fs.readFileSync(join(clusterDir(), 'bin/.argo.version'), 'utf8');
  console.log(`The cluster runs Argo Workflows ${argo.trim()}`);
}

/** Reverts the changes that a killed start or a power loss left on the machine. */
async function removeLeftovers(tools) {
  if (machineIsChanged() && !isRunning()) await clusterDown({ tools });
}

/** Stops the cluster. `wipe` also removes its state, but keeps the programs. */
async function clusterDown({ tools, wipe = false }) {
  await step(wipe ? 'removing the cluster' : 'stopping the cluster', () =>
    runScript('down.sh', wipe ? ['--wipe'] : [], { tools }),
  );
}

module.exports = {
  claimCluster,
  clusterDir,
  clusterDown,
  clusterUp,
  fetchTools,
  isRunning,
  kubeconfigOf,
  machineIsChanged,
  removeLeftovers,
};
