import { FakeClock, InMemoryClusterStore, TEST_SEALER } from '../../testUtils';
import { InMemoryLeaseNote } from '../../testUtils/InMemoryLeaseNote';
import { StopRegistry } from './StopRegistry';

const STOP = {
  id: '1',
  scope: {},
  reason: 'Why',
  by: 'ada',
  at: '2026-11-23T12:00:00.000Z',
};
const IN_WEST = { cluster: 'west', namespace: 'demo', pipeline: 'any' };
const fail = () => Promise.reject(new Error('ECONNREFUSED'));

function twoClusters() {
  const clock = new FakeClock();
  const [east, west] = [new InMemoryLeaseNote(), new InMemoryLeaseNote()];
  const clusterClients = Object.entries({ east, west }).map(
    ([name, stopNote]) => ({
      store: new InMemoryClusterStore({ name, clusterUid: name }),
      stopNote,
    }),
  );
  const replica = () =>
    new StopRegistry({ clock, clusterClients, sealer: TEST_SEALER });
  return { clock, east, west, replica };
}

it('gives a cluster that was down the stop and its release, also after a restart', async () => {
  const { clock, west, replica } = twoClusters();
  replica().start();
  const released = { ...STOP, releasedAt: STOP.at };
  for (const stop of [STOP, released]) {
    west.beforeCall = fail;
    await replica().save(stop);
    await expect(replica().read(IN_WEST)).rejects.toThrow('ECONNREFUSED');
    west.beforeCall = () => {};
    await clock.advance(2_000);
    const { blocker } = await replica().read(IN_WEST);
    expect(blocker !== undefined).toBe(stop === STOP);
  }
});

it('fails if no cluster has stored the stop', async () => {
  const { east, west, replica } = twoClusters();
  east.beforeCall = fail;
  west.beforeCall = fail;
  await expect(replica().save(STOP)).rejects.toThrow('No cluster confirmed');
});

it('keeps both of two concurrent stops', async () => {
  const { replica } = twoClusters();
  await Promise.all(['1', '2'].map(id => replica().save({ ...STOP, id })));
  expect((await replica().read(IN_WEST)).periods).toHaveLength(2);
});

it("doesn't trust another cluster's Lease, and replaces it only with a stop of everything", async () => {
  const { east, west, replica } = twoClusters();
  await replica().save({ ...STOP, releasedAt: STOP.at });
  west.stored = east.stored;
  await replica().save({
    ...STOP,
    id: '2',
    scope: { cluster: 'east', namespace: 'demo' },
  });
  expect((await replica().read(IN_WEST)).blocker).toContain('delete lease');
  await replica().save({ ...STOP, id: '3' });
  expect((await replica().read(IN_WEST)).blocker).toContain('ada stopped all');
});
