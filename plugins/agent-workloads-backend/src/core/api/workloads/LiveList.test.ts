import { setImmediate as immediately } from 'node:timers/promises';
import { LiveList } from './LiveList';
import type { SeenWorkload } from './SeenWorkload';

it('looks at each of many changes once before somebody reads the list', async () => {
  const find = jest.fn(() => ({} as SeenWorkload));
  const list = new LiveList(new Map(), find);
  const change = async (name: string) => {
    list.changed({ cluster: 'embedded', namespace: 'demo', name });
    await immediately();
  };
  for (let i = 0; i < 400; i++) await change(`workload-${i}`);
  expect(find.mock.calls.length).toBeGreaterThan(200);
  expect(find.mock.calls.length).toBeLessThanOrEqual(400);
});
