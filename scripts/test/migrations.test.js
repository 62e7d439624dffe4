'use strict';
const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const fs = require('node:fs');
const { it } = require('node:test');
const { RELEASES, whyMissing } = require('../compatibility/versions');
const { inRoot, root } = require('../lib/settings');

const FOLDER = 'plugins/agent-workloads-backend/migrations';
const release = RELEASES.at(-1);
const skip = whyMissing(release) || false;

// Otherwise a new database and an upgraded one would run them in different orders.
it('sorts new migrations after the released ones', { skip }, () => {
  const released = execFileSync(
    'git',
    ['ls-tree', '--name-only', `${release}:${FOLDER}`],
    { cwd: root, encoding: 'utf8' },
  )
    .trim()
    .split('\n');
  const current = fs.readdirSync(inRoot(FOLDER)).sort();
  assert.deepEqual(current.slice(0, released.length), released);
});
