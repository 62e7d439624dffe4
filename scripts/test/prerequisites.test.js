'use strict';
const assert = require('node:assert/strict');
const { it } = require('node:test');
const { assertDiskSpace, describeShortages } = require('../lib/diskSpace');
const { describeMissingPrograms } = require('../lib/prerequisites');
const { inRoot } = require('../lib/settings');

it('adds up the space of folders only if they share a disk', () => {
  const checkout = {
    folder: '/a',
    gigabytes: 3,
    device: 1,
    freeGigabytes: 3.99,
  };
  const cache = { ...checkout, folder: '/b', gigabytes: 1 };
  assert.deepEqual(describeShortages([checkout, cache]), [
    'It needs 4.0 GB in /a and /b, but that disk has 3.9 GB free.',
  ]);
  assert.deepEqual(describeShortages([checkout, { ...cache, device: 2 }]), []);
});

it("checks the disk of a folder that doesn't exist yet", () => {
  const folder = inRoot('not/there');
  assertDiskSpace([{ folder, gigabytes: 0.001 }]);
  assert.throws(
    () => assertDiskSpace([{ folder, gigabytes: 1e9 }]),
    /not enough disk space/,
  );
});

it('names the programs that the chosen stages lack', () => {
  assert.deepEqual(describeMissingPrograms(['plugins', 'tests'], '/nowhere'), [
    'Some tests of the stage "tests" will fail until you install: git, curl, ps.',
  ]);
});
