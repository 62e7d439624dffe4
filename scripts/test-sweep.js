'use strict';
/** `npm run test:sweep`: replays the stories of `e2e/sweep` with a fault at each call. `e2e/README.md` lists the options. */
const { spawnSync } = require('node:child_process');
const { readSettings, root } = require('./lib/settings');
const { SWEEP } = require('./lib/stages');
const { install } = require('./lib/toolchain');

async function main() {
  const { node, env } = await install(
    readSettings(),
    new AbortController().signal,
  );
  const { status } = spawnSync(node, [...SWEEP, ...process.argv.slice(2)], {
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
