// @ts-check
'use strict';
const { SECRETS_FILE } = require('./secrets');

/** @typedef {InstanceType<typeof import('./AppFolder').AppFolder>} AppFolder */

/**
 * The command that starts this Backstage with our variables.
 * @type {(app: AppFolder) => string}
 */
function getStartCommand(app) {
  const { packageManager = '' } = JSON.parse(app.read('package.json'));
  const loadsSecrets =
    /^yarn@(?![1-3]\.)/.test(packageManager) &&
    !/^injectEnvironmentFiles:/m.test(app.read('.yarnrc.yml'));
  const files = ['.env', ...(loadsSecrets ? [] : [SECRETS_FILE])].filter(file =>
    app.read(file).includes('AGENT_WORKLOADS_'),
  );
  return files.length > 0
    ? `(set -a; ${files.map(file => `. ./${file}; `).join('')}yarn start)`
    : 'yarn start';
}

/** @type {(app: AppFolder) => string} */
const describeNotifications = app =>
  app
    .read('packages/backend/package.json')
    .includes('"@backstage/plugin-notifications-backend"')
    ? ''
    : 'This Backstage has no notifications plugin, so nobody hears of gates and failures. See docs/how-to/notifications.md.\n';

module.exports = { describeNotifications, getStartCommand };
