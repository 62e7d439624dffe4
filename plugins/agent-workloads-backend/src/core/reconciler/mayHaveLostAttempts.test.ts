import { anArchivedAttempt } from '../wiring/__testUtils__/anArchivedAttempt';
import { KEY, waitingCluster } from '../../testUtils/reconcilerHarness';
import { mayHaveLostAttempts } from './mayHaveLostAttempts';
import { observe } from './observe';

it('suspects an earlier, shorter retention unless the archive reaches back further', async () => {
  const { ports, history, store } = await waitingCluster();
  const observed = await observe(ports, KEY, new AbortController().signal);
  if (!observed) throw new Error('There is no workload');
  const ask = () =>
    mayHaveLostAttempts(ports, observed, '2026-11-01T00:00:00Z');
  expect(await ask()).toBe(true);
  await history.upsert({
    ...anArchivedAttempt(store),
    workloadUid: 'older',
    ended: true,
    finishedAt: '2026-10-01T00:00:00Z',
  });
  expect(await ask()).toBe(false);
});
