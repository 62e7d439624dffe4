const restrictedSyntax = require('../../.eslint-syntax');

module.exports = require('@backstage/cli/config/eslint-factory')(__dirname, {
  restrictedSyntax,
});
