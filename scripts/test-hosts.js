'use strict';
/** `npm run test:hosts`: runs the plugins on the oldest supported hosts. `e2e/README.md` lists the options. */
const { spawnSync } = require('node:child_process');
const { readSettings, root } = require('./lib/settings');
const { install } = require('./lib/toolchain');

const VITEST = [
  'node_modules/vitest/vitest.mjs',
  'run',
  '--config=e2e/hosts/vitest.config.mts',
];

async function main() {
  const { node, env } = await install(
    readSettings(),
    new AbortController().signal,
  );
  const { status } = spawnSync(node, [...VITEST, ...process.argv.slice(2)], {
    cwd: root,
    env,
    stdio: 'inherit',
  });
  if (status !== 0) process.exitCode = 1;
}

main().catch(error => {
  console.error(error.message);
  process.exitCode = 1;
});
