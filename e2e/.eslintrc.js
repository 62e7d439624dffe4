const restrictedSyntax = require('../.eslint-syntax');

module.exports = require('@backstage/cli/config/eslint-factory')(__dirname, {
  restrictedSyntax,
  overrides: [
    {
      // These files use the project's scripts, which are not a package.
      files: [
        'killPortal.ts',
        'adopt/deployBackstage.ts',
        'bench/startCountedBackend.ts',
        'browser/pullRequest.spec.ts',
        'contract/provisioning/*.ts',
        'cluster/tests/**/*.ts',
        'hosts/*.ts',
        'install/*.test.ts',
        'sweep/run.ts',
      ],
      rules: { '@backstage/no-relative-monorepo-imports': 'off' },
    },
    {
      // The steps are a program, so their package doesn't export its parts.
      files: ['bench/pages.ts', 'gitServer/*.ts'],
      rules: { '@backstage/no-relative-monorepo-imports': 'off' },
    },
    {
      // The scaffolder module's package doesn't export its test helpers.
      files: ['bench/tasks.ts'],
      rules: { '@backstage/no-relative-monorepo-imports': 'off' },
    },
    {
      // Another Backstage. The test gives it its packages.
      files: ['hosts/portal/**', 'install/portal/**'],
      rules: { '@backstage/no-undeclared-imports': 'off' },
    },
  ],
});
