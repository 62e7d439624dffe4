const restrictedSyntax = require('../../.eslint-syntax');

module.exports = require('@backstage/cli/config/eslint-factory')(__dirname, {
  restrictedSyntax,
  // The project's scripts are no package.
  rules: { '@backstage/no-relative-monorepo-imports': 'off' },
});
