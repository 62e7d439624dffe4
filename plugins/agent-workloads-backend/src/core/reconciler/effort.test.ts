import { waitingCluster } from '../../testUtils/reconcilerHarness';

/** Thousands of runs wait at once, so each write counts. */
it('writes once for each change until a gate waits, and then nothing', async () => {
  const { store, judged, pass } = await waitingCluster();
  expect(store.writes).toEqual([
    'setFinalizers AgentWorkload',
    'createWorkflow',
    // The run is there, its gate is open, and the policy has answered.
    'replaceStatus',
    'replaceStatus',
    'replaceStatus',
  ]);
  expect(store.events).toHaveLength(3);
  expect(judged).toHaveLength(1);
  // The first pass after a restart of the portal.
  await pass();
  expect(store.writes).toHaveLength(5);
  expect(store.events).toHaveLength(3);
  expect(judged).toHaveLength(1);
});
