import { mockServices } from '@backstage/backend-test-utils';
import { FakeClock } from '../../testUtils';
import { schedulePruning } from './schedulePruning';

async function schedule(retentionMs: number | undefined) {
  const calls: string[] = [];
  const record = (name: string) => async (before: Date) =>
    calls.push(`${name} ${before.toISOString()}`);
  const scheduleTask = jest.fn();
  await schedulePruning({
    retentionMs,
    history: { prune: record('history') },
    pruners: [async before => void (await record('feature')(before))],
    scheduler: { scheduleTask },
    clock: new FakeClock('2026-11-23T12:00:00Z'),
    logger: mockServices.logger.mock(),
  });
  await scheduleTask.mock.calls[0]?.[0].fn();
  return calls;
}

it('prunes the archive first, because the other tables keep what it still has', async () => {
  expect(await schedule(60_000)).toEqual([
    'history 2026-11-23T11:59:00.000Z',
    'feature 2026-11-23T11:59:00.000Z',
  ]);
});

it('keeps everything without a retention', async () => {
  expect(await schedule(undefined)).toEqual([]);
});
