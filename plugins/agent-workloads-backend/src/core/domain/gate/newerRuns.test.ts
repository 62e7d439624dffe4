import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aGate } from '../../../testUtils/aGate';
import { describeNewerGate, listDifferences } from './newerRuns';

const createdAt = '2026-11-23T12:00:00Z';
const toNodes = (run: string, items: string[]) =>
  items.map(
    (item, index) =>
      ({
        id: item,
        name: `${run}[1].region(${index}:${item})[0].approve`,
        suspend: { isGate: true },
      }) as NodeView,
  );

it.each([
  ['us', ['us'], 'us'],
  ['eu', ['us'], undefined],
  ['eu', ['eu-2'], 'eu-2'],
])(
  'compares the gate of the item %s with a newer run for %j',
  (nodeId, items, expected) => {
    const status = {
      argoWorkflow: { name: 'new', namespace: 'demo', uid: 'new', createdAt },
      gates: items.map(item => aGate({ nodeId: item, state: 'Approved' })),
    };
    const own = {
      nodeId,
      workflowName: 'old',
      createdAt,
      nodes: toNodes('old', ['eu', 'us']),
    };
    expect(
      describeNewerGate({ status, nodes: toNodes('new', items) }, own)?.nodeId,
    ).toBe(expected);
  },
);

it('shows where two long values differ', () => {
  const withBundle = (version: string) => ({
    inputs: [],
    parameters: [{ name: 'bundle', value: `${'a'.repeat(300)}/${version}` }],
  });
  const start = `…${'a'.repeat(19)}/`;
  expect(listDifferences(withBundle('1'), withBundle('2'))).toEqual([
    { name: 'bundle', value: `${start}2`, ownValue: `${start}1` },
  ]);
});

it('compares the outputs of the steps that both runs have', () => {
  const withImage = (value: string) => ({
    inputs: [],
    parameters: [{ name: 'branch', value: 'main' }],
    outputs: ['build', `scan(0:${value})`].map(step => ({
      step,
      parameters: [{ name: 'image', value }],
    })),
  });
  expect(listDifferences(withImage('shop:1'), withImage('shop:2'))).toEqual([
    { name: 'build / image', value: 'shop:2', ownValue: 'shop:1' },
  ]);
});
