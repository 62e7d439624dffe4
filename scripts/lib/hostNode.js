// @ts-check
'use strict';
/** The older versions of Node.js on which the tests run what lives in somebody else's Backstage. */
const { execFile } = require('node:child_process');
const { randomUUID } = require('node:crypto');
const { existsSync } = require('node:fs');
const { rename, rm } = require('node:fs/promises');
const { join } = require('node:path');
const { promisify } = require('node:util');
const { OLDEST_HOST_NODE } = require('./nodeVersion');
const { inRoot } = require('./settings');

/** The package `node` fetches one of these with a script, and many companies let npm run no scripts. */
const SYSTEM = `${process.platform}-${process.arch}`;
const NODE_PACKAGE = `node-${SYSTEM === 'darwin-arm64' ? 'bin-' : ''}${SYSTEM}`;
/** The newest one that `create-app` accepts for the supported versions of Backstage. */
const NEWEST_HOST_NODE = 24;

/**
 * Returns the path of a Node.js. The first call downloads it.
 * @type {(major?: number) => Promise<string>}
 */
async function ensureHostNode(major = parseInt(OLDEST_HOST_NODE, 10)) {
  const folder = inRoot(`.tools/node-${major}`);
  const node = join(folder, 'node_modules/node/bin/node');
  if (existsSync(node)) return node;
  // Several tests may download it at once, and the first to finish wins.
  const draft = `${folder}-${randomUUID()}`;
  try {
    await promisify(execFile)('npm', [
      'install',
      `--prefix=${draft}`,
      '--no-audit',
      '--no-fund',
      `node@npm:${NODE_PACKAGE}@${major}`,
    ]);
    await rename(draft, folder);
  } catch (error) {
    if (!existsSync(node)) throw error;
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
  return node;
}

module.exports = { NEWEST_HOST_NODE, ensureHostNode };
