import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aTemplate } from '../../../testUtils';
import { aCluster, launched, RUN } from '../../../testUtils/reconcilerHarness';
import { loosensBudget } from './budget';
import { lintTemplate } from './lint';

function withBudget(budget: string, owner = 'a') {
  const configMap = { name: '{{workflow.name}}-request' };
  const template = aTemplate({
    spec: { volumes: [{ name: 'in', configMap }] },
  });
  const annotations = {
    ...template.metadata.annotations,
    [ANNOTATIONS.budget]: budget,
    [ANNOTATIONS.owner]: owner,
  };
  return { ...template, metadata: { ...template.metadata, annotations } };
}

async function launch(budget: string) {
  const cluster = aCluster();
  cluster.store.put(withBudget(budget));
  cluster.store.put(launched());
  await cluster.settle();
  return cluster;
}

it.each([
  ['{"runUsd":2,"runTokens":500,"monthUsd":9}', { usd: 2, tokens: 500 }],
  ['{"monthUsd":9}', { usd: 9 }],
  ['{"runTokens":500,"monthUsd":9}', { usd: 9, tokens: 500 }],
  ['{"runTokens":500}', { tokens: 500 }],
  ['{}', undefined],
])('gives steps the limits per run of %s', async (budget, expected) => {
  const { store } = await launch(budget);
  const file = JSON.parse(store.files.get(`${RUN.name}-request`) ?? 'null');
  expect(file.budget).toEqual(expected);
});

it.each([
  ['{', 'it is not JSON'],
  ['null', 'it must be a JSON object'],
  ['{"monthUSD":5}', 'only the keys runUsd, runTokens and monthUsd'],
  ['{"runUsd":"2"}', 'runUsd must be a number'],
  ['{"monthUsd":0}', 'monthUsd must be a number of US dollars above 0'],
  ['{"runTokens":1.5}', 'runTokens must be an integer'],
])('names the problem of %s, and starts nothing', async (budget, problem) => {
  const message = expect.stringContaining(problem);
  expect(
    lintTemplate(withBudget(budget), { lookup: () => undefined }),
  ).toContainEqual(expect.objectContaining({ rule: 'budget', message }));
  const { store, status } = await launch(budget);
  expect(store.workflows.list()).toEqual([]);
  expect(status()?.conditions).toContainEqual(
    expect.objectContaining({ reason: 'BudgetUnreadable', message }),
  );
});

it.each([
  ['{}', '{"runUsd":1}', 'a', false],
  ['{"runUsd":2}', '{"runUsd":1}', 'b', false],
  ['{"runUsd":2}', '{"runUsd":3}', 'a', true],
  ['{"runTokens":2}', '{"runUsd":1}', 'a', true],
  ['{"monthUsd":2}', '{"monthUsd":2}', 'b', true],
  ['{', '{}', 'a', true],
])(
  'from %s to %s with the owner %s loosens: %s',
  (before, after, owner, expected) => {
    expect(loosensBudget(withBudget(before), withBudget(after, owner))).toBe(
      expected,
    );
  },
);
