import { InMemoryClusterStore, anEnvironment } from '../../testUtils';
import { checkPipelinePolicies } from './checkPipelinePolicies';

it('names policies without a pipeline, and those that nobody can read', async () => {
  const store = new InMemoryClusterStore();
  store.put(anEnvironment());
  expect(await checkPipelinePolicies(store, 20)).toEqual([]);
  const found = { files: { 'old.rego': 'package x' }, version: '1' };
  const unreadable = { 'pay.rego': 'it is not UTF-8' };
  jest.spyOn(store, 'readPolicies').mockResolvedValue({ ...found, unreadable });
  const reasons = (await checkPipelinePolicies(store, 20)).map(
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
  const lines = await checkPipelinePolicies(store, 20);
  expect(lines.map(({ reason }) => reason)).toEqual([
    expect.stringContaining('forbidden'),
  ]);
});

it('does not take policies for absent if the cluster refuses them', async () => {
  const store = new InMemoryClusterStore();
  store.put(anEnvironment());
  jest.spyOn(store, 'readPolicies').mockRejectedValue(new Error('forbidden'));
  expect(await checkPipelinePolicies(store, 20)).toEqual([
    expect.objectContaining({ healthy: false, reason: 'forbidden' }),
  ]);
});
