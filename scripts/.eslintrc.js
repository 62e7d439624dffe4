const { createConfigForRole } = require('@backstage/cli/config/eslint-factory');
const restrictedSyntax = require('../.eslint-syntax');

module.exports = createConfigForRole(__dirname, 'node-library', {
  overrides: [
    {
      files: ['*.ts'],
      rules: { 'no-restricted-syntax': ['error', ...restrictedSyntax] },
    },
  ],
});
