'use strict';
/**
 * `npm run bench [-- NAME…]`: runs the benchmarks of `e2e/bench`, one after the other. Each compares its numbers with a
 * reference from the same run, because machines differ. It takes about an hour and is not part of `npm test`.
 * `npm run bench -- pages FOLDER` scores the extraction on saved shop pages.
 * `npm run bench -- rules FILE` plays a history of decisions with the suggested team rules.
 */
const { spawnSync } = require('node:child_process');
const { resolve } = require('node:path');
const { inRoot, readSettings, root } = require('./lib/settings');
const { isRunning } = require('./lib/testCluster');
const { install, prepare } = require('./lib/toolchain');

const ALL = [
  'all',
  'list',
  'start',
  'waiting',
  'tasks',
  'memory',
  'connected',
  'allRuns',
  'namespaces',
  'refund',
  'insights',
  'history',
  'bundle',
  'lifetime',
  'stop',
  'rules',
];
/** It needs the cluster of `npm run cluster:up`. */
const ON_CLUSTER = ['cluster'];
/** It needs `CHROME_PATH`, the path of a Chromium. */
const IN_BROWSER = ['log'];

async function benchPath(name, what, [given, ...rest]) {
  if (!given || rest.length > 0)
    throw new Error(
      `Name one ${what.toLowerCase()}: npm run bench -- ${name} ${what}`,
    );
  const { node, env } = await install(
    readSettings(),
    new AbortController().signal,
  );
  // npm runs scripts in the project's root, and keeps the user's folder in INIT_CWD.
  const path = resolve(process.env.INIT_CWD ?? '.', given);
  const { status } = spawnSync(
    node,
    ['--import', 'tsx', inRoot('e2e/bench', `${name}.ts`), path],
    { cwd: root, env, stdio: 'inherit' },
  );
  if (status !== 0) process.exitCode = 1;
}

async function main() {
  const names = process.argv.slice(2);
  if (names[0] === 'pages') {
    await benchPath('pages', 'FOLDER', names.slice(1));
    return;
  }
  const known = [...ALL, ...ON_CLUSTER, ...IN_BROWSER];
  const unknown = names.filter(name => !known.includes(name));
  if (names[0] === 'rules' && unknown.length > 0) {
    await benchPath('rules', 'FILE', names.slice(1));
    return;
  }
  if (unknown.length > 0)
    throw new Error(
      `There is no benchmark ${unknown.join(', ')}. Use ${known.join(
        ', ',
      )}, or pages FOLDER`,
    );
  // Only `all` needs the pages and the steps.
  const setUp = names.length === 0 || names.includes('all') ? prepare : install;
  const { node, env } = await setUp(
    readSettings(),
    new AbortController().signal,
  );
  const possible = [
    ...ALL,
    ...(isRunning() ? ON_CLUSTER : []),
    ...(process.env.CHROME_PATH ? IN_BROWSER : []),
  ];
  for (const name of names.length > 0 ? names : possible) {
    console.log(`\n${name}`);
    const { status } = spawnSync(
      node,
      ['--expose-gc', '--import', 'tsx', inRoot('e2e/bench', `${name}.ts`)],
      { cwd: root, env, stdio: 'inherit' },
    );
    if (status !== 0) process.exitCode = 1;
  }
  const left = known.filter(name => !possible.includes(name));
  if (names.length === 0 && left.length > 0)
    console.log(`\nLeft out: ${left.join(', ')}. e2e/README.md says why.`);
}

main().catch(error => {
  console.error(error.message);
  process.exitCode = 1;
});
