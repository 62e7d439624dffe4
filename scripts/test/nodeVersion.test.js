'use strict';
const assert = require('node:assert/strict');
const { spawnSync } = require('node:child_process');
const fs = require('node:fs');
const { tmpdir } = require('node:os');
const { join } = require('node:path');
const { it } = require('node:test');
const { ensureHostNode } = require('../lib/hostNode');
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
