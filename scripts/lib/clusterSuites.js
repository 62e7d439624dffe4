'use strict';
/** The suites that `npm run test:cluster` runs on the real cluster. */
const { join } = require('node:path');
const { testCounts, withReport } = require('./reports');
const { inRoot } = require('./settings');
const { contextFor } = require('./stages');
const { clusterDir, kubeconfigOf } = require('./testCluster');

/** The folder of each suite's Vitest config, and its test files. CI runs only those in `core`. */
const SUITES = {
  scenarios: {
    folder: 'e2e/cluster',
    filters: [],
    core: [
      'tests/gate.test.ts',
      'tests/install.test.ts',
      'tests/litellm.test.ts',
      'tests/opaConformance.test.ts',
      'tests/ownAgent.test.ts',
      'tests/policy.test.ts',
      'tests/privileges.test.ts',
      'tests/provisioner.test.ts',
      'tests/seed.test.ts',
    ],
  },
  'contract (real)': {
    folder: 'e2e/contract',
    // in every folder of the contract tests
    filters: ['cluster.test.ts'],
    core: [
      'argo/cluster.test.ts',
      'jobs/cluster.test.ts',
      'kubernetes/cluster.test.ts',
      'namespaces/cluster.test.ts',
    ],
  },
};

/** Runs one suite: only the files whose path contains a text of `only`, and none whose name contains one of `without`. */
function runSuite(name, shared, { core, only, without }) {
  const { folder } = SUITES[name];
  const filters = SUITES[name][core ? 'core' : 'filters'];
  const dir = clusterDir();
  const label = `cluster-${name.replace(/\W+/g, '-')}`;
  return withReport(
    label,
    contextFor(label, shared),
    (report, runCommand) =>
      runCommand(
        inRoot('node_modules/.bin/vitest'),
        [
          ...['run', '--reporter=verbose', '--reporter=json'],
          `--outputFile.json=${report}`,
          ...without.map(text => `--exclude=**/*${text}*`),
          ...(only.length > 0 ? only : filters),
        ],
        {
          AGENT_WORKLOADS_CLUSTER_DIR: dir,
          AGENT_WORKLOADS_CONTRACT_KUBECONFIG: kubeconfigOf(dir),
          CHROME_PATH: join(dir, 'chromium/chrome.sh'),
          PATH: `${join(dir, 'bin')}:${shared.tools.env.PATH}`,
        },
        inRoot(folder),
      ),
    testCounts,
  );
}

module.exports = { SUITES, runSuite };
