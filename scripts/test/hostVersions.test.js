'use strict';
const assert = require('node:assert/strict');
const fs = require('node:fs');
const { it } = require('node:test');
const { satisfies } = require('semver');
const { inRoot } = require('../lib/settings');

const ranges = fs
  .readdirSync(inRoot('plugins'))
  .map(plugin => require(inRoot('plugins', plugin, 'package.json')))
  .flatMap(({ dependencies, peerDependencies = {} }) => [
    ...Object.entries(dependencies),
    ...Object.entries(peerDependencies),
  ])
  .filter(([name]) => name.startsWith('@backstage/'));

for (const file of fs.readdirSync(inRoot('e2e/hosts/versions')))
  it(`the plugins accept the Backstage packages in e2e/hosts/versions/${file}`, () => {
    const versions = require(inRoot('e2e/hosts/versions', file));
    assert.deepEqual(
      ranges.filter(([name, range]) => !satisfies(versions[name], range)),
      [],
    );
  });
