'use strict';
/** Where another Backstage gets our packages from. Servers listen on 127.0.0.1, and serve only the folder of the test. */
const { execFileSync } = require('node:child_process');
const fs = require('node:fs');
const { join } = require('node:path');
const { until, answers } = require('./product');
const { inRoot } = require('./settings');

/** A bare repository with the release branch, behind Git's own server, because yarn refuses `file:` addresses. */
async function git({ folder, port, supervisor, command, env }) {
  const repository = join(folder, 'git/packages.git');
  execFileSync('git', ['init', '--quiet', '--bare', repository]);
  await command(['node', inRoot('scripts/release-branch.js'), repository]);
  supervisor.start(
    'git',
    'git',
    [
      ...['daemon', '--listen=127.0.0.1', `--port=${port}`, '--export-all'],
      `--base-path=${join(folder, 'git')}`,
    ],
    env,
  );
  return { from: `git://127.0.0.1:${port}/packages.git`, config: [] };
}

const REGISTRY = (storage, port) => `storage: ${storage}
listen: 127.0.0.1:${port}
packages:
  '@agent-workloads/*': { access: $all, publish: $all }
log: { type: stdout, format: pretty, level: warn }
`;

/** A registry that has only our packages. */
async function registry({ folder, port, supervisor, command, env, signal }) {
  const home = join(folder, 'registry');
  const config = join(home, 'config.yaml');
  const address = `http://127.0.0.1:${port}`;
  fs.mkdirSync(home);
  fs.writeFileSync(config, REGISTRY(join(home, 'storage'), port));
  await command(['npm', 'install', '--prefix', home, 'verdaccio@6']);
  const program = join(home, 'node_modules/.bin/verdaccio');
  supervisor.start('registry', program, ['--config', config], env);
  await until('The registry', () => answers(`${address}/-/ping`), {
    timeoutMs: 120_000,
    signal,
  });
  // npm publishes only with a token. This registry accepts every one.
  const token = `--//127.0.0.1:${port}/:_authToken=test`;
  await command([
    'npx',
    'tsx',
    'scripts/release/main.ts',
    'publish',
    `--registry=${address}`,
    token,
  ]);
  return {
    from: 'registry',
    config: [
      ['npmScopes.agent-workloads.npmRegistryServer', JSON.stringify(address)],
      ['unsafeHttpWhitelist', '["127.0.0.1"]'],
    ],
  };
}

const SOURCES = {
  vendor: async () => ({ from: 'vendor', config: [] }),
  git,
  registry,
};

module.exports = { SOURCES };
