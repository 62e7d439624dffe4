import { aWorkflow } from '../../../testUtils';
import type { ArgoInputsOutputs, ArgoNode } from '../argo/types';
import { readRunOutputs } from './readRunOutputs';

const workflow = aWorkflow('waiting');
const { name } = workflow.metadata;
const aNode = (id: string, change: Partial<ArgoNode>): ArgoNode => ({
  id,
  name: id,
  displayName: id,
  type: 'Steps',
  phase: 'Succeeded',
  ...change,
});
const read = (nodes: ArgoNode[], outputs?: ArgoInputsOutputs) =>
  readRunOutputs(
    { ...workflow, status: { outputs } },
    Object.fromEntries(nodes.map(node => [node.id, node])),
    [{ nodeId: 'n1', step: 'render', artifact: 'csv', key: 'run/csv.tgz' }],
  );

it("adds the global outputs that don't repeat those of the entrypoint", () => {
  const parameters = [
    { name: 'total', value: '0' },
    { name: 'url', globalName: 'link', value: 'u' },
  ];
  const global = [
    { name: 'total', value: '0' },
    { name: 'link', value: 'u' },
    { name: 'errors', value: '0' },
  ];
  expect(
    read([aNode(name, { outputs: { parameters } })], { parameters: global })
      ?.parameters,
  ).toEqual([
    { name: 'total', value: '0' },
    { name: 'url', value: 'u' },
    { name: 'errors', value: '0' },
  ]);
});

it('reads the last try of a retried entrypoint', () => {
  const tries = ['first', 'last'].map((result, index) =>
    aNode(`${name}(${index})`, { type: 'Pod', outputs: { result } }),
  );
  const children = tries.map(({ id }) => id);
  expect(
    read([aNode(name, { type: 'Retry', children }), ...tries])?.parameters,
  ).toEqual([{ name: 'result', value: 'last' }]);
});

it("finds the step's artifact behind an output, and names one that it can't read", () => {
  const artifacts = [
    { name: 'revenue', s3: { key: 'run/csv.tgz' } },
    { name: 'model', gcs: { key: 'model.tgz' } },
  ];
  expect(read([], { artifacts })?.artifacts).toEqual([
    { name: 'revenue', nodeId: 'n1', artifact: 'csv' },
    { name: 'model' },
  ]);
});

it('takes no log, and nothing that was never written, for an output', () => {
  const outputs = {
    parameters: [{ name: 'total' }],
    artifacts: [
      { name: 'main-logs', s3: { key: 'run/main.log' } },
      { name: 'optional', path: '/out' },
    ],
  };
  expect(read([aNode(name, { type: 'Pod', outputs })])).toBeUndefined();
});

it('keeps both ends of a long value', () => {
  const value = `start${'x'.repeat(100_000)}end`;
  const [item] = read([], { parameters: [{ name, value }] })?.parameters ?? [];
  expect(item).toMatchObject({
    value: expect.stringMatching(/^startx{16379}$/),
    end: expect.stringMatching(/^x{2045}end$/),
    fullLength: value.length,
  });
});
