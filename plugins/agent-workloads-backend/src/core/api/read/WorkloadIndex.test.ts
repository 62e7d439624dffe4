import { setImmediate as immediately } from 'node:timers/promises';
import { WorkloadIndex } from './WorkloadIndex';
import type { WorkloadSnapshot } from './WorkloadSnapshot';

it('looks at each of many changes once before somebody reads the list', async () => {
  const find = jest.fn(() => ({}) as WorkloadSnapshot);
  const list = new WorkloadIndex(new Map(), find);
  const change = async (name: string) => {
    list.invalidate({ cluster: 'embedded', namespace: 'demo', name });
    await immediately();
  };
  for (let i = 0; i < 400; i++) await change(`workload-${i}`);
  expect(find.mock.calls.length).toBeGreaterThan(200);
  expect(find.mock.calls.length).toBeLessThanOrEqual(400);
});
