'use strict';
const assert = require('node:assert/strict');
const { it } = require('node:test');
const { selectFiles } = require('../lib/clusterSuites');
const { readPart, takePart } = require('../lib/parts');

const select = (part, options) =>
  selectFiles({ only: [], without: [], ...options, part: readPart(part) }).map(
    ({ file }) => file,
  );

it('puts each file of the cluster suites into exactly one of the even parts', () => {
  const all = select();
  assert.ok(all.includes('tests/faults.store.test.ts'));
  assert.ok(all.includes('provisioning/cluster.test.ts'));

  const parts = ['1/4', '2/4', '3/4', '4/4'].map(part => select(part));

  assert.deepEqual(parts.flat().sort(), all.sort());
  const sizes = parts.map(({ length }) => length);
  assert.ok(Math.max(...sizes) - Math.min(...sizes) <= 1);
});

it('splits what the other options have selected', () => {
  const filters = { only: ['faults.s', 'seed'], without: ['services'] };
  assert.deepEqual(select('1/2', filters), ['tests/faults.store.test.ts']);
  assert.deepEqual(select('2/2', filters), ['tests/seed.test.ts']);

  const core = select('1/1', { core: true });
  assert.ok(core.includes('argo/cluster.test.ts'));
  assert.ok(!core.includes('provisioning/cluster.test.ts'));
  assert.throws(() => select('1/1', { only: ['typo'] }), /No test file/);
});

it('refuses a part that does not exist, or would be empty', () => {
  for (const text of ['', '2', '0/4', '5/4', '1/0', '-1/4', '1.5/4', '1/2/3'])
    assert.throws(() => readPart(text), /Write --part 2\/4/);
  assert.throws(() => takePart(['a', 'b'], readPart('1/3')), /at most 2/);
});
