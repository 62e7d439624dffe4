import { aWorkload, FakeClock, InMemoryClusterStore } from '../../testUtils';
import { ReplacedWorkloads } from './ReplacedWorkloads';

it.each([
  ['a deletion', true],
  ['a list of a restored cluster, which has the old version again', false],
])('stops waiting after %s', (_, isDeleted) => {
  const store = new InMemoryClusterStore();
  const replaced = new ReplacedWorkloads(store.workloads, new FakeClock());
  const workload = store.put(aWorkload());
  const { metadata } = workload;
  replaced.add(metadata, metadata.resourceVersion);
  expect(replaced.getWaitEnd(metadata)).toBeDefined();
  store.workloads.receive({ ...workload }, isDeleted);
  expect(replaced.getWaitEnd(metadata)).toBeUndefined();
});
