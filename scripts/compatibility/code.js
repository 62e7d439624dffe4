'use strict';
/** Finds the template actions and the permissions. Only the code knows them, so it has to run. */
const { join } = require('node:path');

const ACTIONS = 'plugins/scaffolder-backend-module-agent-workloads/src';
const COMMON = 'plugins/agent-workloads-common/src';

async function findActions(module) {
  const { ConfigReader } = require('@backstage/config');
  const found = [];
  const actions = { addActions: (...added) => found.push(...added) };
  for (const { init } of module.getRegistrations())
    await init.func({ actions, config: new ConfigReader({}) });
  return found.flatMap(({ id, schema: { input = {}, output = {} } }) => [
    { name: `action ${id}`, shownAs: [id], use: 'write', schema: input },
    {
      name: `output of the action ${id}`,
      shownAs: [id],
      use: 'read',
      schema: output,
    },
  ]);
}

/**
 * @param {string} folder of the version
 * @returns {Promise<import('./interfaces').Interface[]>}
 */
async function findInCode(folder) {
  const { require: requireTypeScript } = require('tsx/cjs/api');
  const load = path => requireTypeScript(join(folder, path), __filename);
  const permissions = Object.values(load(COMMON)).filter(
    ({ attributes }) => attributes,
  );
  return [
    ...(await findActions(load(ACTIONS).default)),
    ...permissions.map(({ name }) => ({
      name: `permission ${name}`,
      shownAs: [name],
    })),
  ];
}

module.exports = { findInCode };
