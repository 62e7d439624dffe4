import { setImmediate as nextTurn } from 'node:timers/promises';
import { shareReads } from './shareReads';

it('shares a read only among callers who came before it began', async () => {
  const pending: Array<(value: string) => void> = [];
  const read = shareReads(
    () => new Promise<string>(resolve => pending.push(resolve)),
  );
  const early = read('a');
  await nextTurn();
  const late = [read('a'), read('a')];
  pending[0]?.('old');
  await nextTurn();
  pending[1]?.('new');
  expect(await Promise.all([early, ...late])).toEqual(['old', 'new', 'new']);
  expect(pending).toHaveLength(2);
});

it('keeps keys apart, and reads again after a failure', async () => {
  const fetch = jest
    .fn(async (key: string) => key)
    .mockRejectedValueOnce(new Error('down'));
  const read = shareReads(fetch);
  await expect(read('a')).rejects.toThrow('down');
  expect(await Promise.all([read('a'), read('b')])).toEqual(['a', 'b']);
});
