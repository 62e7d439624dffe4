const restrictedSyntax = require('../../.eslint-syntax');

module.exports = require('@backstage/cli/config/eslint-factory')(__dirname, {
  restrictedSyntax,
  overrides: [
    {
      // The tests use the project's scripts, which are not a package.
      files: ['test/**'],
      rules: { '@backstage/no-relative-monorepo-imports': 'off' },
    },
  ],
});
