import { aCluster, launched } from '../../testUtils/reconcilerHarness';
import type { StartGuard } from './startGuards';

async function startWith(guard: StartGuard) {
  const cluster = aCluster();
  cluster.ports.startGuards = [async () => undefined, guard];
  cluster.store.put(launched());
  await cluster.settle();
  return cluster;
}

it('keeps an attempt Pending with the message of a guard, until the guard lets it start', async () => {
  const hold = { reason: 'OverBudget', message: 'The budget is used up' };
  const guard = jest.fn().mockResolvedValue(hold);
  const cluster = await startWith(guard);
  expect(cluster.status()).toMatchObject({
    state: 'Pending',
    message: hold.message,
  });
  expect(cluster.condition('Succeeded')).toMatchObject(hold);
  expect(cluster.store.workflows.list()).toEqual([]);
  expect(cluster.store.files.size).toBe(0);

  guard.mockResolvedValue(undefined);
  await cluster.settle();
  expect(cluster.status()?.state).toBe('Running');
});

it('holds the attempt if a guard throws, and asks again soon', async () => {
  const cluster = await startWith(async () => {
    throw new Error('the database is down');
  });
  expect(cluster.status()?.message).toContain('the database is down');
  expect(cluster.store.workflows.list()).toEqual([]);
  const { requeueAt } = await cluster.pass();
  expect(Number(requeueAt) - Number(cluster.clock.now())).toBe(30_000);
});
