// @ts-check
'use strict';
const { engines } = require('../../package.json');

const OLDEST_NODE = engines.node.replace('>=', '');
/**
 * The plugins and the installer, with `npm run pack`, run on the Node.js of somebody else's Backstage. The Kubernetes
 * client needs this minor version.
 */
const OLDEST_HOST_NODE = '22.19';

/** @type {(version: string, oldest: string) => void} */
function assertNodeVersion(version, oldest) {
  if (version.localeCompare(oldest, 'en', { numeric: true }) < 0)
    throw new Error(
      `This is Node.js ${version}, so install Node.js ${oldest} or later from https://nodejs.org/en/download and try again.`,
    );
}

module.exports = { OLDEST_HOST_NODE, OLDEST_NODE, assertNodeVersion };
