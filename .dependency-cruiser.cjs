// Who may import whom. ARCHITECTURE.md has the most important rules in words.
const assert = require('node:assert/strict');
const { readdirSync } = require('node:fs');

const BACKEND = '^plugins/agent-workloads-backend/src';
const CORE = `${BACKEND}/core`;
const FEATURES = `${BACKEND}/features`;
// The folders of the backend's core. Each may import those before it.
const CORE_LAYERS =
  'domain runtime config kube admission storage policy execution reconciler api wiring'.split(
    ' ',
  );
const API = `${CORE}/api`;
// The folders of the API. Each may import those before it.
const API_LAYERS =
  'permissions masking callers targets read artifacts launch control views gates inventory entities rest'.split(
    ' ',
  );
const DOMAIN = `${CORE}/domain`;
// The folders of the domain. Each may import those before it, and the files beside them.
const DOMAIN_LAYERS =
  'argo contract pipeline run actions rules gate workload job'.split(' ');
// The features. Each may import the index.ts of those before it.
const FEATURE_ORDER =
  'cost pullRequests batches notifications schedules requests budgets policies provisioning network cleanup setup attestation logs mcp emergencyStop externalRuns restore insights retry cronSuspension jobs backfills'.split(
    ' ',
  );
// A folder that isn't listed could import any other.
for (const [name, order, parent] of [
  ['FEATURE_ORDER', FEATURE_ORDER, FEATURES.slice(1)],
  ['API_LAYERS', API_LAYERS, API.slice(1)],
])
  assert.deepEqual(
    order.toSorted(),
    readdirSync(`${__dirname}/${parent}`, { withFileTypes: true })
      .filter(entry => entry.isDirectory())
      .map(entry => entry.name)
      .sort(),
    `${name} must list every folder of ${parent}`,
  );
const COMMON = '^plugins/agent-workloads-common/';
const NODE = '^plugins/agent-workloads-node/';
const PAGES = '^plugins/agent-workloads/src';
// The folders of the pages. Each may import those after it.
const PAGE_FOLDERS =
  'workloads approvals insights pipelines home entity search setup tasks fields run launch batches schedules gate policies files list stop form shared'.split(
    ' ',
  );
// tests reach further: they put parts together that the product keeps apart
const TESTS =
  '([.]test[.]tsx?$|/__fixtures__/|/testUtils/|/__testUtils__/|/test/)';

/** Code in `folder` of the backend may import of ours only itself, what is common, and `allowed`. */
const backendFolder = (name, comment, folder, allowed = []) => ({
  name,
  comment,
  severity: 'error',
  from: { path: `${BACKEND}/${folder}/`, pathNot: TESTS },
  to: {
    path: '^(plugins|packages)/',
    pathNot: [`${BACKEND}/${folder}/`, COMMON, ...allowed],
  },
});

/** @type {import('dependency-cruiser').IConfiguration} */
module.exports = {
  forbidden: [
    {
      name: 'no-circular',
      comment:
        'Modules that import each other can only be understood, tested and loaded together.',
      severity: 'error',
      from: {},
      to: { circular: true },
    },
    {
      name: 'not-to-unresolvable',
      comment: 'An import that resolves to nothing fails only when it runs.',
      severity: 'error',
      from: {},
      to: { couldNotResolve: true },
    },
    {
      name: 'common-is-pure',
      comment:
        'The common package runs in browsers, steps and backends alike: no Backstage, nothing of ours, no Node.',
      severity: 'error',
      from: { path: `${COMMON}src/`, pathNot: TESTS },
      to: {
        path: ['^(plugins|packages)/', 'node_modules/@backstage/', '^node:'],
        pathNot: [COMMON, 'node_modules/@backstage/plugin-permission-common/'],
      },
    },
    {
      name: 'node-on-common-only',
      comment: 'Extension points know the words of the product, not its parts.',
      severity: 'error',
      from: { path: `${NODE}src/`, pathNot: TESTS },
      to: { path: '^(plugins|packages)/', pathNot: [NODE, COMMON] },
    },
    {
      name: 'plugins-import-no-package',
      comment:
        'A plugin is installed without the hosts and tools of this repository.',
      severity: 'error',
      from: { path: '^plugins/', pathNot: TESTS },
      to: { path: '^packages/' },
    },
    {
      name: 'plugins-meet-in-common',
      comment:
        'Plugins are installed one without the other: they share -common, backends share -node too.',
      severity: 'error',
      from: { path: '^plugins/([^/]+)/src/', pathNot: TESTS },
      to: { path: '^plugins/', pathNot: ['^plugins/$1/', COMMON, NODE] },
    },
    {
      name: 'frontend-without-node',
      comment:
        'The extension points are for backends; a browser can not load them.',
      severity: 'error',
      from: { path: '^plugins/agent-workloads/src/' },
      to: { path: NODE },
    },
    {
      name: 'packages-on-common-only',
      comment:
        'Steps and development cluster share words with the plugins, not code. The hosts, which wire all, are excepted.',
      severity: 'error',
      from: {
        path: '^packages/([^/]+)/src/',
        pathNot: ['^packages/(app|backend)/', TESTS],
      },
      to: {
        path: '^(plugins|packages)/',
        pathNot: ['^packages/$1/', COMMON, '^packages/model-meter/src/index'],
      },
    },
    {
      name: 'meter-for-steps-only',
      comment: 'Only the two programs of the steps bundle the meter.',
      severity: 'error',
      from: { pathNot: '^packages/(agent-steps|change-steps|model-meter)/' },
      to: { path: '^packages/model-meter/' },
    },
    {
      name: 'hosts-wire-plugins-only',
      comment:
        'app and backend put plugins together and import no other package.',
      severity: 'error',
      from: { path: '^packages/(app|backend)/src/' },
      to: { path: '^packages/', pathNot: '^packages/$1/' },
    },
    backendFolder(
      'domain-is-pure',
      'Decisions are functions of facts: the domain knows no clock, no I/O and no other part.',
      'core/domain',
      // types of the ports: what a policy and an engine answer
      [NODE],
    ),
    {
      name: 'core-imports-no-feature',
      comment:
        'Features plug into the core through core/wiring/ExtensionRegistry.ts. Type imports count too.',
      severity: 'error',
      from: { path: `${CORE}/`, pathNot: TESTS },
      to: { path: [`${FEATURES}/`, `${BACKEND}/(plugin|createBackend)[.]ts$`] },
    },
    ...CORE_LAYERS.map((layer, index) => ({
      name: `core-layer-${layer}`,
      comment:
        'The folders of the core have one direction: CORE_LAYERS has their order.',
      severity: 'error',
      from: { path: `${CORE}/${layer}/`, pathNot: TESTS },
      to: {
        path: `${CORE}/`,
        pathNot: [
          `${CORE}/(${CORE_LAYERS.slice(0, index + 1).join('|')})/`,
          // The API's functions take the services, so they need their type.
          ...(layer === 'api'
            ? [`${CORE}/wiring/createCoreServices[.]ts$`]
            : []),
        ],
      },
    })),
    ...API_LAYERS.map((layer, index) => ({
      name: `api-layer-${layer}`,
      comment:
        'The folders of the API have one direction: API_LAYERS has their order.',
      severity: 'error',
      from: { path: `${API}/${layer}/`, pathNot: TESTS },
      to: {
        path: `${API}/`,
        pathNot: `${API}/(${API_LAYERS.slice(0, index + 1).join('|')})/`,
      },
    })),
    ...DOMAIN_LAYERS.map((layer, index) => ({
      name: `domain-layer-${layer}`,
      comment:
        'The folders of the domain have one direction: DOMAIN_LAYERS has their order. Move a shared type down.',
      severity: 'error',
      from: { path: `${DOMAIN}/${layer}/`, pathNot: TESTS },
      to: {
        path: `${DOMAIN}/[^/]+/`,
        pathNot: `${DOMAIN}/(${DOMAIN_LAYERS.slice(0, index + 1).join('|')})/`,
      },
    })),
    {
      name: 'domain-helpers-know-no-layer',
      comment:
        'What is in no folder of DOMAIN_LAYERS knows nothing of the product.',
      severity: 'error',
      from: {
        path: `${DOMAIN}/`,
        pathNot: [`${DOMAIN}/(${DOMAIN_LAYERS.join('|')})/`, TESTS],
      },
      to: { path: `${DOMAIN}/[^/]+/` },
    },
    {
      name: 'services-are-declared',
      comment:
        "A function takes its folder's services, and not all of the core's. Add what it needs to the folder's services.ts.",
      severity: 'error',
      from: {
        path: `(${API}|${FEATURES})/[^/]+/`,
        pathNot: [`(${API}|${FEATURES})/[^/]+/services[.]ts$`, TESTS],
      },
      to: { path: `${CORE}/wiring/createCoreServices[.]ts$` },
    },
    {
      name: 'features-meet-in-index',
      comment: 'A feature uses only what another one exports in its index.ts.',
      severity: 'error',
      from: { path: `${FEATURES}/([^/]+)/`, pathNot: TESTS },
      to: {
        path: `${FEATURES}/`,
        pathNot: [`${FEATURES}/$1/`, `${FEATURES}/[^/]+/index[.]ts$`],
      },
    },
    ...FEATURE_ORDER.map((feature, index) => ({
      name: `feature-order-${feature}`,
      comment:
        'Features form no cycle: FEATURE_ORDER has the direction of their imports.',
      severity: 'error',
      from: { path: `${FEATURES}/${feature}/`, pathNot: TESTS },
      to: {
        path: `${FEATURES}/`,
        pathNot: `${FEATURES}/(${FEATURE_ORDER.slice(0, index + 1).join(
          '|',
        )})/`,
      },
    })),
    {
      name: 'one-door-for-seals',
      comment:
        'domain/workload/seals tells what the portal wrote. Whoever gets a record from there trusts it.',
      severity: 'error',
      from: {
        path: `${CORE}/(domain|policy|storage/artifacts|api)/`,
        pathNot: [
          `${CORE}/domain/workload/seals/`,
          // They hand the sealer to that folder.
          `${API}/(read/LiveWorkloads|read/AttemptReader|launch/createWorkload)[.]ts$`,
          TESTS,
        ],
      },
      to: {
        path: [
          `${CORE}/config/integrity/`,
          `${CORE}/domain/workload/seals/Sealer[.]ts$`,
        ],
      },
    },
    {
      name: 'domain-does-no-io',
      comment:
        'What the domain needs to know is passed in. Hashing and decompression are pure.',
      severity: 'error',
      from: { path: `${CORE}/domain/`, pathNot: TESTS },
      to: {
        dependencyTypes: ['core'],
        pathNot: '^(node:)?(crypto|zlib|buffer)$',
      },
    },
    backendFolder(
      'controller-is-generic',
      'Queue, loop and lease work for any kind of object.',
      'core/runtime',
    ),
    {
      name: 'rest-never-kube',
      comment: 'Handlers call services; only those know where objects live.',
      severity: 'error',
      from: { path: `${CORE}/api/rest/`, pathNot: TESTS },
      to: {
        path: `${CORE}/(kube|reconciler)/`,
        pathNot: `${CORE}/kube/Clusters[.]ts$`,
        dependencyTypesNot: ['type-only'],
      },
    },
    {
      name: 'one-kubernetes-door',
      comment:
        'Errors, retries and dead watches of the Kubernetes client are handled in one place.',
      severity: 'error',
      from: { path: '^plugins/', pathNot: [`${CORE}/kube/`, TESTS] },
      to: { path: 'node_modules/@kubernetes/client-node/' },
    },
    {
      name: 'keep-the-hosts-fetch',
      comment:
        "Loading undici replaces the dispatcher of the host's fetch, and with it the proxy. core/kube/clientNode.ts restores it.",
      severity: 'error',
      from: {
        path: '^plugins/',
        pathNot: [`${CORE}/kube/clientNode[.]ts$`, TESTS],
      },
      to: {
        path: 'node_modules/(@kubernetes/client-node|undici)/',
        dependencyTypesNot: ['type-only'],
      },
    },
    ...PAGE_FOLDERS.map((folder, place) => ({
      name: `order-of-the-pages-${folder}`,
      comment:
        'The folders of the pages have one direction: PAGE_FOLDERS has their order.',
      severity: 'error',
      from: { path: `${PAGES}/${folder}/`, pathNot: TESTS },
      to: { path: `${PAGES}/(${PAGE_FOLDERS.slice(0, place).join('|')})/` },
    })).slice(1),
    {
      name: 'frontend-functions-are-pure',
      comment:
        'In the pages, a file `name.ts` holds plain functions. Hooks are called `useName.ts`, components `Name.tsx`.',
      severity: 'error',
      from: {
        path: `${PAGES}/(${PAGE_FOLDERS.join('|')})/`,
        pathNot: [
          TESTS,
          // what Backstage loads
          '/(entity|fields|home|search|tasks)/',
          '[.]tsx$',
          '/use[A-Z]',
          '(Theme|Colors|Focus|Rows|Keys)[.]ts$',
        ],
      },
      to: { path: 'node_modules/(react|@material-ui|@backstage)/' },
    },
    {
      name: 'only-hooks-know-the-api',
      comment:
        'Components show what a hook gives them. So requests have one cache, and their names lead to them.',
      severity: 'error',
      from: {
        path: `${PAGES}/(${PAGE_FOLDERS.join('|')})/`,
        // The scaffolder calls validators outside of React.
        pathNot: [TESTS, '/use[A-Z][^/]*$', '/validators[.]ts$'],
      },
      to: {
        path: `${PAGES}/(api|shared/hooks/useServerQuery)[.]ts$`,
        dependencyTypesNot: ['type-only'],
      },
    },
    {
      name: 'one-cache-for-the-pages',
      comment: 'The library behind the cache is known in one place.',
      severity: 'error',
      from: {
        path: '^plugins/agent-workloads/',
        pathNot: '^plugins/agent-workloads/src/shared/',
      },
      to: { path: 'node_modules/@tanstack/' },
    },
    {
      name: 'no-test-code-in-product',
      comment: 'What is shipped imports no test and no test double.',
      severity: 'error',
      from: { path: '^(plugins|packages)/[^/]+/src/', pathNot: TESTS },
      to: { path: '([.]test[.]tsx?$|/testUtils/|/__testUtils__/)' },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: {
      path: '(^(plugins|packages)/[^/]+/(dist|dev)/|^dist-types/|[.]generated[.]ts$)',
    },
    tsConfig: { fileName: 'tsconfig.json' },
    tsPreCompilationDeps: true,
    combinedDependencies: true,
    enhancedResolveOptions: {
      conditionNames: ['import', 'require', 'node', 'types', 'default'],
      exportsFields: ['exports'],
      mainFields: ['main', 'types'],
    },
  },
};
