import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { limitProblem, readQuantity } from './limits';

const SKELETON = join(
  __dirname,
  '../../../../templates/pipeline-environment/skeleton',
);

it.each([
  ['24', 24],
  ['0.5', 0.5],
  ['100m', 0.1],
  ['300m', 0.3],
  ['1.5k', 1500],
  ['2M', 2e6],
  ['24Gi', 24 * 1024 ** 3],
  ['1.5Gi', 1.5 * 1024 ** 3],
  ['1E', 1e18],
  ['8Ei', 2 ** 63],
  ['1e3', 1000],
  ['1E-2', 0.01],
  ['.5', 0.5],
  ['-1', -1],
  ['', undefined],
  ['24 Gi', undefined],
  ['24gi', undefined],
  ['1e3Mi', undefined],
])('reads the quantity %j', (text, value) => {
  expect(readQuantity(text)).toBe(value);
});

it.each([
  ['memory', '24', 'Enter a unit, e.g. 24Gi.'],
  [
    'memory',
    '24M',
    'No run fits into this limit of memory. Enter at least 5Gi.',
  ],
  ['memory', '4Gi', 'A run needs up to 5Gi.'],
  ['memory', 'much', 'Enter a limit, e.g. 24Gi.'],
  ['cpu', '0', 'No run fits into this limit of CPU. Enter at least 5 CPUs.'],
  ['cpu', '2400m', 'No run fits'],
  ['cpu', '4', 'A run needs up to 5 CPUs.'],
] as const)('says what is wrong with %s %s', (limit, text, message) => {
  expect(limitProblem(limit, text)).toContain(message);
});

it('accepts what runs fit into, also in bytes', () => {
  expect(limitProblem('cpu', '5')).toBeUndefined();
  expect(limitProblem('memory', '5Gi')).toBeUndefined();
  expect(limitProblem('memory', '25769803776')).toBeUndefined();
});

it('knows the largest step of the shipped pipeline, with the container that Argo adds', () => {
  const read = (file: string) => readFileSync(join(SKELETON, file), 'utf8');
  const amounts = (text: string, field: string) =>
    [
      ...text.matchAll(
        new RegExp(`${field}:\\s+cpu: (\\S+)\\s+memory: (\\S+)`, 'g'),
      ),
    ].map(([, ...pair]) => pair.map(each => readQuantity(each) ?? NaN));
  const steps = amounts(read('workflowtemplate.yaml'), 'limits');
  const [argo = []] = amounts(read('quota.yaml'), 'default');
  const needs = [0, 1].map(
    at => Math.max(...steps.map(step => step[at] ?? NaN)) + (argo[at] ?? NaN),
  );
  const problemsWith = (share: number) => [
    limitProblem('cpu', String(share * (needs[0] ?? NaN))),
    limitProblem('memory', `${(share * (needs[1] ?? NaN)) / 1024}Ki`),
  ];
  const slow = expect.stringContaining('wait for each other');
  const stuck = expect.stringContaining('No run fits');
  expect(problemsWith(1)).toEqual([slow, slow]);
  expect(problemsWith(0.99)).toEqual([stuck, stuck]);
});
