import { scheduleArchiveIndexing } from './scheduleArchiveIndexing';

it('fills batches until none is left, or its time is up', async () => {
  const scheduleTask = jest.fn();
  const timeout = new AbortController();
  let left = 5;
  const fillOldRows = async () => {
    left -= 1;
    if (left === 3) timeout.abort();
    return left > 0;
  };
  await scheduleArchiveIndexing({
    history: { fillOldRows },
    scheduler: { scheduleTask },
  });
  expect(left).toBe(5);
  const [{ fn }] = scheduleTask.mock.calls[0];
  await fn(timeout.signal);
  expect(left).toBe(3);
  await fn(new AbortController().signal);
  expect(left).toBe(0);
});
