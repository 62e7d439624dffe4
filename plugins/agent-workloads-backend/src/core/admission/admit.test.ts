import { aCluster, launched } from '../../testUtils/reconcilerHarness';
import type { StartLimit } from './admission';
import { createAdmit } from './admit';

async function startWith(budget: StartLimit) {
  const cluster = aCluster();
  cluster.ports.admit = createAdmit(
    cluster.ports.stops,
    {
      budget,
      batchQueue: async () => undefined,
    },
    {
      ...cluster.ports,
      clusters: new Map(),
      evaluate: jest.fn(),
      readGateFacts: jest.fn(),
    },
  );
  cluster.store.put(launched());
  await cluster.settle();
  return cluster;
}

it('keeps an attempt Pending with the message of a limit, until the limit lets it start', async () => {
  const hold = { reason: 'OverBudget', message: 'The budget is used up' };
  const limit = jest.fn().mockResolvedValue(hold);
  const cluster = await startWith(limit);
  expect(cluster.status()).toMatchObject({
    state: 'Pending',
    message: hold.message,
  });
  expect(cluster.condition('Succeeded')).toMatchObject(hold);
  expect(cluster.store.workflows.list()).toEqual([]);
  expect(cluster.store.files.size).toBe(0);

  limit.mockResolvedValue(undefined);
  await cluster.settle();
  expect(cluster.status()?.state).toBe('Running');
});

it('holds the attempt if a check throws, and asks again soon', async () => {
  const cluster = await startWith(async () => {
    throw new Error('the database is down');
  });
  expect(cluster.status()?.message).toContain('the database is down');
  expect(cluster.store.workflows.list()).toEqual([]);
  const { requeueAt } = await cluster.pass();
  expect(Number(requeueAt) - Number(cluster.clock.now())).toBe(30_000);
});
