const restrictedSyntax = require('../../.eslint-syntax');

const WRITES = [
  'createWorkload',
  'createWorkflow',
  'patchWorkflow',
  'replaceWorkflow',
  'setCronSuspension',
  'appendDecision',
  'sealRunRequest',
  'sealResolution',
  'resolveGate',
  'claim',
  'invoke',
];
/** They call the admission check first, only pass such a write on, or only stop a run. */
const WRITERS = [
  'core/api/launch/createWorkload.ts',
  'core/api/control/buildRunRequest.ts',
  'core/api/gates/decideGate.ts',
  'core/reconciler/{applyEffect,liftSuspension}.ts',
  'core/execution/{ActionRunner,BackstageActions}.ts',
  'core/domain/workload/{gates/gateStatus,sentBack}.ts',
  'core/kube/{KubeGateResolver,stopWorkflow}.ts',
  'features/cronSuspension/setSuspension.ts',
  'features/emergencyStop/terminateRunning.ts',
  'features/retry/{retryRun,operators/writeRepair}.ts',
];
/** Each tells only a part of what a namespace is. */
const NAMESPACE_PRIMITIVES =
  'connections watches watchesAll findPattern patternsSynced getPatternStatus hasSynced getNamespaceProblem'.split(
    ' ',
  );
const TESTS = ['*.test.ts', '**/testUtils/**', '**/__testUtils__/**'];

module.exports = require('@backstage/cli/config/eslint-factory')(__dirname, {
  restrictedSyntax,
  overrides: [
    {
      // A released migration is never edited.
      files: ['migrations/20270105_insight_counts.js'],
      rules: { 'no-restricted-syntax': 'off' },
    },
    {
      files: ['src/**/*.ts'],
      excludedFiles: [...TESTS, 'src/core/kube/**', 'src/features/setup/**'],
      rules: {
        'no-restricted-properties': [
          'error',
          ...NAMESPACE_PRIMITIVES.map(property => ({
            property,
            message:
              'Ask store.resolve what a namespace is, or use a function of core/kube/namespaces: see core/kube/README.md',
          })),
        ],
      },
    },
    {
      files: ['src/**/*.ts'],
      excludedFiles: [
        ...TESTS,
        ...WRITERS.map(file => `src/${file}`),
        'src/features/network/startTrial.ts',
      ],
      rules: {
        'no-restricted-syntax': [
          'error',
          ...restrictedSyntax,
          {
            selector: `CallExpression[callee.property.name=/^(${WRITES.join(
              '|',
            )})$/]:not(:has(Property[key.name='dryRun'][value.value=true]))`,
            message:
              'This write begins or continues work. Make it through a function that calls the admission check: see core/admission/README.md',
          },
        ],
      },
    },
  ],
});
