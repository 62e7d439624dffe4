'use strict';
/**
 * Which suites a change can affect, for `npm test -- --changed`. A stage that isn't listed here always runs, and a
 * file that no suite reads selects everything.
 */

const BACKEND = 'plugins/agent-workloads-backend/';
const COMMON = 'plugins/agent-workloads-common/';
const FRONTEND = 'plugins/agent-workloads/';
const NODE = 'plugins/agent-workloads-node/';
const DEV_CLUSTER = 'packages/dev-cluster/';
const METER = 'packages/model-meter/';
const SCAFFOLDER = 'plugins/scaffolder-backend-module-agent-workloads/';
const MANIFESTS = ['examples/', 'install/', 'templates/'];
const DOCS = [
  'docs/',
  'mkdocs.yml',
  'README.md',
  'ARCHITECTURE.md',
  'CONTRIBUTING.md',
  'SECURITY.md',
  /\.md$/,
];
const inBackend = (...paths) => paths.map(path => `${BACKEND}${path}`);

/** Dependencies and the settings of tools can change any result. Only the full lint covers the examples. */
const AFFECTS_EVERYTHING =
  /(^|\/)(package\.json|tsconfig.*|\.eslintrc\.js)$|^examples\/.*\.[cm]?js$/;
/** Only the checks that always run read these. */
const ONLY_CHECKED = [
  '.changeset/',
  'e2e/bench/',
  'e2e/cluster/',
  'e2e/frameworks/',
  'e2e/gitServer/',
  'e2e/hosts/',
];
/** No suite reads the tests of another one. */
const TEST_FILE = /\.(test|spec)\.tsx?$/;

const PACKAGED = [
  /^plugins\/[^/]+\/(?!src\/|dev\/)/,
  /^plugins\/[^/]+\/src\/(index|alpha|plugin|module)\.tsx?$/,
  ...inBackend('src/core/kube/clientNode.ts'),
];

const jest = (folder, uses) => ({
  name: folder.slice(0, -1),
  stage: 'plugins',
  project: folder,
  folder,
  uses,
});
const vitest = (project, folder, uses) => ({
  name: folder.slice(0, -1),
  stage: 'tests',
  project,
  folder,
  uses,
});

/**
 * A suite is a stage, or one `project` of a stage. It runs if a file in its `folder` changes, or a file that it `uses`.
 * A string is the start of a path. `about` describes these files if their list would be too long to print.
 */
const SUITES = [
  ...['packages', 'install'].map(stage => ({
    name: stage,
    stage,
    folder: 'e2e/install/',
    uses: PACKAGED,
    about: "e2e/install, or a plugin's entry points and its files outside src",
  })),
  {
    name: 'upgrade',
    stage: 'upgrade',
    folder: 'e2e/upgrade/',
    uses: [
      ...inBackend('migrations/', 'policies/', 'rego/'),
      ...['domain', 'execution', 'policy', 'reconciler', 'storage'].map(
        name => `${BACKEND}src/core/${name}/`,
      ),
      /^plugins\/agent-workloads-backend\/src\/.*Store\.ts$/,
      `${COMMON}crds/`,
      DEV_CLUSTER,
      ...MANIFESTS,
    ],
    about:
      'e2e/upgrade, stored data and the core that reads it, the embedded cluster, or manifests',
  },
  {
    name: 'sweep',
    stage: 'sweep',
    folder: 'e2e/sweep/',
    uses: [
      ...inBackend(
        'migrations/',
        'src/core/',
        'src/createBackend.ts',
        'src/testUtils/',
      ),
      ...['batches', 'emergencyStop', 'provisioning', 'requests'].map(
        name => `${BACKEND}src/features/${name}/`,
      ),
    ],
    about:
      "e2e/sweep, the backend's core, requests, batches, provisioning or the emergency stop",
  },
  vitest('agent-steps', 'packages/agent-steps/', [
    ...[COMMON, METER, DEV_CLUSTER, ...MANIFESTS],
    ...inBackend('policies/', 'src/core/policy/', 'src/testUtils/'),
    ...inBackend('src/core/domain/pipeline/', 'src/core/domain/run/'),
  ]),
  vitest('change-steps', 'packages/change-steps/', [
    ...[COMMON, METER, ...MANIFESTS],
  ]),
  vitest('installer', 'packages/installer/', [
    COMMON,
    FRONTEND,
    'docs/how-to/',
    ...MANIFESTS,
  ]),
  vitest('dev-cluster', DEV_CLUSTER, [
    ...[COMMON, METER, 'packages/agent-steps/', 'packages/change-steps/'],
    ...[`${BACKEND}src/core/domain/__fixtures__/`, ...MANIFESTS],
  ]),
  vitest('contract', 'e2e/contract/', [
    'packages/change-steps/test/support/githubApi.ts',
    ...[BACKEND, COMMON, NODE, SCAFFOLDER, DEV_CLUSTER, ...MANIFESTS],
  ]),
  jest(BACKEND, [
    ...[COMMON, NODE, DEV_CLUSTER, `${FRONTEND}dev/`, ...MANIFESTS],
    'docs/how-to/',
  ]),
  jest(COMMON, MANIFESTS),
  jest(FRONTEND, [COMMON]),
  jest(SCAFFOLDER, [COMMON, BACKEND, ...MANIFESTS]),
  jest('plugins/catalog-backend-module-agent-workloads/', [COMMON]),
  jest('plugins/search-backend-module-agent-workloads/', [COMMON]),
  jest('packages/app/', [COMMON, FRONTEND]),
  jest('packages/backend/', [COMMON, BACKEND, ...DOCS]),
  {
    name: 'e2e/browser',
    stage: 'browser',
    project: 'journeys',
    folder: 'e2e/browser/',
    uses: [
      /^(plugins|packages)\/.*(?<!\.md)$/,
      'e2e/pages/',
      'docs/tutorial/',
      'docs/how-to/change-components.md',
      'docs/how-to/create-argo-namespaces.md',
      'docs/how-to/template-approval.md',
      'docs/reference/visual-analysis.md',
      ...MANIFESTS,
    ],
    about: 'the product or its browser tests',
  },
  {
    name: 'e2e/pages',
    stage: 'browser',
    project: 'pages',
    folder: 'e2e/pages/',
    uses: [COMMON, FRONTEND, 'packages/app/', 'e2e/browser/', ...MANIFESTS],
  },
];

/** The stage `exhaustive` runs if one of these projects does. */
const WITH_EXHAUSTIVE_TESTS = [BACKEND, FRONTEND, SCAFFOLDER];

const matches = (file, pattern) =>
  typeof pattern === 'string' ? file.startsWith(pattern) : pattern.test(file);

const affects = (file, { folder, uses }) =>
  file.startsWith(folder) ||
  (!TEST_FILE.test(file) && uses.some(pattern => matches(file, pattern)));

/** A regular expression also matches new packages, about which nothing is known. So only listed paths count. */
const isKnown = file =>
  !AFFECTS_EVERYTHING.test(file) &&
  [
    ...ONLY_CHECKED,
    ...SUITES.flatMap(({ folder, uses }) => [folder, ...uses]),
  ].some(path => typeof path === 'string' && file.startsWith(path));

const describeInputs = ({ about, folder, uses }) =>
  about ??
  [folder, ...uses]
    .filter(pattern => typeof pattern === 'string')
    .map(path => path.replace(/^(plugins|packages)\/|\/$/g, ''))
    .join(', ');

/**
 * @param {string[]} stages the names of all stages
 * @param {string[]} files the changed files, relative to the root
 * @returns {{ stages: string[], leftOut: { name: string, stage: string, project?: string, reason: string }[], unknown?: string }}
 * `unknown` is the file that selected everything.
 */
function selectTests(stages, files) {
  const unknown = files.find(file => !isKnown(file));
  if (unknown !== undefined) return { stages, leftOut: [], unknown };
  const isAffected = suite => files.some(file => affects(file, suite));
  return {
    stages: stages.filter(name => {
      const suites = SUITES.filter(({ stage, project }) =>
        name === 'exhaustive'
          ? WITH_EXHAUSTIVE_TESTS.includes(project)
          : stage === name,
      );
      return suites.length === 0 || suites.some(isAffected);
    }),
    leftOut: SUITES.filter(suite => !isAffected(suite)).map(suite => ({
      name: suite.name,
      stage: suite.stage,
      project: suite.project,
      reason: `no change in ${describeInputs(suite)}`,
    })),
  };
}

/** Says what a selection leaves out, and why. */
function describeSelection({ leftOut, unknown }) {
  if (unknown !== undefined)
    return `Running everything, because ${unknown} may affect any test.`;
  return [
    'Lint and format check only the changed files.',
    ...leftOut.map(({ name, reason }) => `Left out ${name}: ${reason}.`),
  ].join('\n');
}

module.exports = { SUITES, describeSelection, selectTests };
