import {
  InMemoryClusterStore,
  anEnvironment,
  aTemplate,
} from '../../testUtils';
import { checkPipelinePolicies } from './checkPipelinePolicies';

const holds = { isHeld: async () => false };

it('names policies without a pipeline, and those that nobody can read', async () => {
  const store = new InMemoryClusterStore();
  store.put(anEnvironment());
  expect(await checkPipelinePolicies(store, 20, holds)).toEqual([]);
  const found = { files: { 'old.rego': 'package x' }, version: '1' };
  const unreadable = { 'pay.rego': 'it is not UTF-8' };
  jest.spyOn(store, 'readPolicies').mockResolvedValue({ ...found, unreadable });
  const reasons = (await checkPipelinePolicies(store, 20, holds)).map(
    ({ reason }) => reason,
  );
  expect(reasons).toEqual([
    expect.stringContaining('pay.rego: it is not UTF-8'),
    expect.stringContaining('The pipeline of old.rego, pay.rego is gone'),
  ]);
});

it('does not take pipelines for gone if the cluster refuses to list them', async () => {
  const store = new InMemoryClusterStore();
  store.put(anEnvironment());
  store.templates.unlisted.set('demo', 'forbidden');
  const files = { 'refunds.rego': 'package x' };
  const policies = { files, unreadable: {}, version: '1' };
  jest.spyOn(store, 'readPolicies').mockResolvedValue(policies);
  const lines = await checkPipelinePolicies(store, 20, holds);
  expect(lines.map(({ reason }) => reason)).toEqual([
    expect.stringContaining('forbidden'),
  ]);
});

it('does not take policies for absent if the cluster refuses them', async () => {
  const store = new InMemoryClusterStore();
  store.put(anEnvironment());
  jest.spyOn(store, 'readPolicies').mockRejectedValue(new Error('forbidden'));
  expect(await checkPipelinePolicies(store, 20, holds)).toEqual([
    expect.objectContaining({ healthy: false, reason: 'forbidden' }),
  ]);
});

it('says which policies from before OPA are held, and how to confirm them', async () => {
  const store = new InMemoryClusterStore();
  store.put(anEnvironment());
  for (const name of ['pay', 'ship'])
    store.put(aTemplate({ metadata: { name, namespace: 'demo' } }));
  const files = { 'pay.rego': 'package old', 'ship.rego': 'package new' };
  await store.changePolicies('demo', files, '');
  expect(
    await checkPipelinePolicies(store, 20, {
      isHeld: async (_store, _key, text) => text === 'package old',
    }),
  ).toEqual([
    {
      what: 'The policy of pay in demo can auto-approve',
      healthy: false,
      reason: expect.stringContaining('Policy tab, then save or confirm it'),
    },
  ]);
});
