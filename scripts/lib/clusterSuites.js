'use strict';
/** The suites that `npm run test:cluster` runs on the real cluster. */
const fs = require('node:fs');
const { join } = require('node:path');
const { takePart } = require('./parts');
const { testCounts, withReport } = require('./reports');
const { inRoot } = require('./settings');
const { contextFor } = require('./stages');
const { clusterDir, kubeconfigOf } = require('./testCluster');

/** The folder of each suite's Vitest config, and its test files. A pull request runs only those in `core`. */
const SUITES = {
  scenarios: {
    folder: 'e2e/cluster',
    subfolder: 'tests/',
    suffix: '.test.ts',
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
    subfolder: '',
    suffix: 'cluster.test.ts',
    core: [
      'argo/cluster.test.ts',
      'jobs/cluster.test.ts',
      'kubernetes/cluster.test.ts',
      'namespaces/cluster.test.ts',
    ],
  },
};

/** The test files of a suite, relative to its folder. */
function listFiles({ folder, subfolder, suffix }) {
  return fs
    .readdirSync(inRoot(folder, subfolder), { recursive: true })
    .filter(name => name.endsWith(suffix))
    .map(name => subfolder + name)
    .sort();
}

/** The files to run, each with its suite. `only` keeps the scenarios whose path contains one of its texts. */
function selectFiles({ core, only, without, part }) {
  const contains = (file, texts) =>
    texts.some(text => file.toLowerCase().includes(text.toLowerCase()));
  const listSelected = suite => {
    if (only.length === 0) return core ? suite.core : listFiles(suite);
    return suite === SUITES.scenarios
      ? listFiles(suite).filter(file => contains(file, only))
      : [];
  };
  const files = Object.keys(SUITES).flatMap(suite =>
    listSelected(SUITES[suite])
      .filter(file => !contains(file, without))
      .map(file => ({ suite, file })),
  );
  if (files.length === 0)
    throw new Error('No test file matches. Check --only and --without.');
  return takePart(files, part);
}

/** Runs these files of one suite. */
function runSuite(name, shared, files) {
  const { folder } = SUITES[name];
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
          ...files,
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

module.exports = { SUITES, runSuite, selectFiles };
