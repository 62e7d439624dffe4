'use strict';
const assert = require('node:assert/strict');
const { spawnSync } = require('node:child_process');
const fs = require('node:fs');
const { tmpdir } = require('node:os');
const { join } = require('node:path');
const { it } = require('node:test');
const { ensureHostNode } = require('../lib/hostNode');
const { OLDEST_HOST_NODE, assertNodeVersion } = require('../lib/nodeVersion');
const { inRoot } = require('../lib/settings');

for (const script of ['start.js', 'test.js', 'dev-cluster.js'])
  it(`${script} tells an older Node.js what to install`, async t => {
    const folder = fs.mkdtempSync(join(tmpdir(), 'node-version-'));
    t.after(() => fs.rmSync(folder, { recursive: true }));
    const { status, stderr } = spawnSync(
      await ensureHostNode(),
      [inRoot('scripts', script)],
      { encoding: 'utf8', env: { AGENT_WORKLOADS_DATA_DIR: folder } },
    );
    assert.equal(status, 1);
    assert.match(
      stderr,
      /^This is Node\.js 22\.\S+, so install Node\.js 26 or later /m,
    );
  });

it('lets the installer run on the Node.js of a Backstage', () => {
  for (const version of ['22.19.0', '22.100.1', '24.0.0', '26.15.1'])
    assertNodeVersion(version, OLDEST_HOST_NODE);
  for (const version of ['22.9.0', '22.18.0', '20.19.0'])
    assert.throws(
      () => assertNodeVersion(version, OLDEST_HOST_NODE),
      /install Node\.js 22\.19 or later/,
    );
});
