'use strict';
/** `npm run test:git-server`: see docs/how-to/use-a-coding-agent.md. */
const { execFileSync, spawn } = require('node:child_process');
const { once } = require('node:events');
const { readSettings, root } = require('./lib/settings');
const { install } = require('./lib/toolchain');

async function main() {
  const { node, env } = await install(
    readSettings(),
    new AbortController().signal,
  );
  const options = { cwd: root, env, stdio: 'inherit' };
  execFileSync(node, ['packages/change-steps/build.js'], options);
  const args = ['--import', 'tsx', 'e2e/gitServer/run.ts'];
  const test = spawn(node, [...args, ...process.argv.slice(2)], options);
  // Waits for the test to clean up.
  for (const signal of ['SIGINT', 'SIGTERM'])
    process.on(signal, () => test.kill(signal));
  const [status] = await once(test, 'exit');
  if (status !== 0) process.exitCode = 1;
}

main().catch(error => {
  console.error(error.message);
  process.exitCode = 1;
});
