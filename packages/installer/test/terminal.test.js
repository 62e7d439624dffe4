import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, inject, test } from 'vitest';
import { parse } from 'yaml';
import { inRoot } from '../../../scripts/lib/settings';
import { runInTerminal } from '../../../scripts/lib/terminal';
import { PLUGIN } from '../src/app/packageNames';

const needs = (...names) =>
  JSON.stringify({
    dependencies: Object.fromEntries(names.map(name => [name, '1'])),
  });
const BACKSTAGE = {
  'package.json': '{}',
  'app-config.yaml':
    'app:\n  title: Mine\n  packages: all\n  baseUrl: http://localhost:3100\n',
  'packages/app/package.json': needs(),
  'packages/backend/package.json': needs('@backstage/plugin-search-backend'),
  'packages/backend/src/index.ts': 'backend.start();\n',
};

let folder;
beforeEach(() => {
  folder = fs.mkdtempSync(join(tmpdir(), 'backstage-'));
});
afterEach(() => fs.rmSync(folder, { recursive: true }));

const read = file => fs.readFileSync(join(folder, file), 'utf8');
const readAdministrators = file =>
  parse(read(file)).agentWorkloads.administrators;
function add(answer, files = {}) {
  for (const [file, text] of Object.entries({ ...BACKSTAGE, ...files })) {
    fs.mkdirSync(dirname(join(folder, file)), { recursive: true });
    fs.writeFileSync(join(folder, file), text);
  }
  const command = [...inject('installer'), folder].join(' ');
  const earlier = { 'are administrators?': 'platform, user:ada' };
  return runInTerminal(command, {
    question: '(y/N)',
    answer,
    earlier,
    cwd: folder,
  });
}

test('writes after a yes in a terminal, and names the address of this Backstage', async () => {
  const screen = await add('y');
  assert.match(read('packages/backend/src/index.ts'), /search-backend-module/);
  assert.match(read('app-config.yaml'), /^agentWorkloads:/m);
  assert.match(screen, /http:\/\/localhost:3100\/agent-workloads\/setup/);
  assert.doesNotMatch(screen, /App\.tsx|its features/);
});

test('asks for the administrators of a new installation for agents', async () => {
  await add('y', { 'app-config.yaml': 'auth: { providers: { guest: {} } }\n' });
  const named = ['group:default/platform', 'user:default/ada'];
  assert.deepEqual(readAdministrators('app-config.yaml'), named);
  assert.deepEqual(readAdministrators('app-config.local.yaml'), [
    ...named,
    'user:development/guest',
  ]);
});

test('its plan says why it forces a version, and which config it leaves to people', async () => {
  const screen = await add('y', {
    'packages/backend/package.json': JSON.stringify({
      dependencies: {
        '@backstage/backend-defaults': '^0.18.0',
        '@backstage/plugin-signals-backend': '^0.3.19',
      },
    }),
  });
  assert.equal(
    JSON.parse(read('package.json')).resolutions[
      '@backstage/plugin-signals-backend'
    ],
    '0.3.19',
  );
  assert.match(screen, /forces \S+ 0\.3\.19, because .* Backstage 1\.56/);
  assert.match(screen, /set AGENT_WORKLOADS_KUBECONFIG, AGENT_WORKLOADS_S3_/);
  assert.match(screen, /backend\.actions\.pluginSources/);
});

test('writes nothing after Enter', async () => {
  assert.match(await add(''), /Nothing was written/);
  assert.equal(read('app-config.yaml'), BACKSTAGE['app-config.yaml']);
});

test('prints the lines for an app with the old frontend system', async () => {
  const screen = await add('y', {
    'packages/app/package.json': needs('@backstage/app-defaults'),
  });
  assert.match(screen, /<agents\.AgentWorkloadsPage \/>/);
  const source = fs.readFileSync(
    inRoot('plugins/agent-workloads/src/legacyFields.ts'),
    'utf8',
  );
  assert.deepEqual(
    screen.match(/(?<=^ {4}<agents\.)\w+/gm),
    source.match(/(?<=^export const )\w+/gm),
  );
});

test('an upgrade adds no second section, and no module that people left out', async () => {
  await add('y', {
    'app-config.production.yaml': 'agentWorkloads: {}\n',
    'packages/backend/package.json': needs(
      '@backstage/plugin-search-backend',
      `${PLUGIN}-backend`,
    ),
  });
  assert.equal(read('app-config.yaml'), BACKSTAGE['app-config.yaml']);
  assert.doesNotMatch(read('packages/backend/package.json'), /backend-module/);
});
