// @ts-check
'use strict';
/**
 * Wraps the environment in `testEnvironmentOptions.base`. In Jest's sandbox, each read of a global such as `Object`
 * calls into C++, while a top-level constant costs nothing. Jest's own `sandboxInjectedGlobals` breaks the modules that
 * declare one of these names.
 */
const { runInContext } = require('node:vm');

/** Only those that no test replaces, so not `Date`. */
const GLOBALS = `
  Array, ArrayBuffer, BigInt, Boolean, Function, JSON, Map, Math, Number, Object, Promise, Reflect, RegExp, Set, String,
  Symbol, WeakMap, WeakSet, isFinite, isNaN, parseInt`;

/**
 * @param {import('@jest/environment').JestEnvironmentConfig} config
 * @param {import('@jest/environment').EnvironmentContext} context
 * @returns {import('@jest/environment').JestEnvironment}
 */
module.exports = function Environment(config, context) {
  const { base } = config.projectConfig.testEnvironmentOptions;
  const exported = require(String(base));
  const Base = exported.default ?? exported;
  const environment = new Base(config, context);
  runInContext(
    `const { ${GLOBALS} } = globalThis;`,
    environment.getVmContext(),
  );
  return environment;
};
