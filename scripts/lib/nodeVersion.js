// @ts-check
'use strict';
const { engines } = require('../../package.json');

const OLDEST_NODE = Number(engines.node.replace('>=', ''));
/** The plugins and the installer, with `npm run pack`, run on the Node.js of somebody else's Backstage. */
const OLDEST_HOST_NODE = 22;

/** @type {(version: string, oldest: number) => void} */
function assertNodeVersion(version, oldest) {
  if (parseInt(version, 10) < oldest)
    throw new Error(
      `This is Node.js ${version}, so install Node.js ${oldest} or later from https://nodejs.org/en/download and try again.`,
    );
}

module.exports = { OLDEST_HOST_NODE, OLDEST_NODE, assertNodeVersion };
