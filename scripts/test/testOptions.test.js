'use strict';
const assert = require('node:assert/strict');
const { it } = require('node:test');
const { PLAN, STAGES } = require('../lib/stages');
const { readTestOptions } = require('../lib/testOptions');

const known = Object.keys(STAGES).sort();
const read = (...args) => readTestOptions(args, known);

it('runs each stage but the exhaustive one exactly once in `npm test` and `--rest` together', () => {
  assert.deepEqual(read().stages, ['types', 'plugins', 'journey']);
  assert.deepEqual(
    [...read().stages, ...read('--rest').stages, 'exhaustive'].sort(),
    known,
  );
  assert.deepEqual(PLAN.flat(2).sort(), known);
});

it('chooses from all stages with --all, --changed and --only', () => {
  const all = known.filter(name => name !== 'journey');
  assert.deepEqual(read('--all').stages, all);
  assert.deepEqual(read('--changed').stages, all);
  assert.equal(read('--changed=HEAD~1').changedSince, 'HEAD~1');
  assert.deepEqual(read('--changed', '--only', 'lint', '--only', 'browser'), {
    stages: ['lint', 'browser'],
    isRest: false,
    changedSince: 'origin/main',
  });
});

it('lists the stages if it refuses an argument', () => {
  for (const args of ['--only', '--only lnt', 'lint', '--all --rest'])
    assert.throws(() => read(...args.split(' ')), /Usage: .*lint/);
});
