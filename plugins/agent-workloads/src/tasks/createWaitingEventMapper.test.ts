import type { LogEvent } from '@backstage/plugin-scaffolder-common';
import { createWaitingEventMapper } from './createWaitingEventMapper';

const createMapper = () =>
  createWaitingEventMapper('/retry', async message => ({
    title: 'People decide',
    content: `${message}.`,
  }));
const mapAll = async (events: LogEvent[]) =>
  (await Promise.all(events.map(createMapper()))).flat();

const endingWith = (name: string) =>
  [
    { type: 'log', body: { message: `${name}: It waits`, status: 'failed' } },
    {
      type: 'log',
      body: { message: 'Skipping', stepId: 'b', status: 'skipped' },
    },
    {
      type: 'log',
      body: {
        message:
          'Additional error occurred: Step c (C) of task 1 has been cancelled.',
        stepId: 'c',
        status: 'failed',
      },
    },
    {
      type: 'completion',
      body: { message: '', error: { name, message: 'It waits' } },
    },
  ] as LogEvent[];

it('shows no failure while people decide', async () => {
  const events = await mapAll(endingWith('UndecidedError'));
  expect(JSON.stringify(events)).not.toMatch(/error|failed|skip/i);
  expect(events.at(-1)?.body).toMatchObject({
    output: { text: [{ content: 'It waits.' }], links: [{ url: '/retry' }] },
  });
});

it("ends the approval step's timer, and leaves the step open", async () => {
  const [ended, open] = await mapAll(endingWith('UndecidedError'));
  expect([ended?.body.status, open?.body.status]).toEqual([
    'completed',
    'open',
  ]);
});

it('leaves other failures as they are', async () => {
  const events = endingWith('NotAllowedError');
  expect(await mapAll(events)).toEqual(events);
});

it('hides the cancellation with which the approval step holds later steps, but not one by a user', async () => {
  const [log, cancelled] = [
    {
      type: 'log',
      body: {
        message:
          "info: Cancelling this task, so that steps with always() or failure() don't run now",
      },
    },
    { type: 'cancelled', body: { message: '', status: 'cancelled' } },
  ] as [LogEvent, LogEvent];
  const map = createMapper();
  expect(await map(cancelled)).toEqual(cancelled);
  await map(log);
  expect(await map(cancelled)).toEqual({ type: 'log', body: { message: '' } });
});

const WITH_RETRY = { links: [expect.objectContaining({ url: '/retry' })] };

it.each([
  ['completed', 'UndecidedError: It waits', WITH_RETRY],
  ['completed', 'info: The task has passed its approval gate', WITH_RETRY],
  ['completed', 'info: Approved by another action', undefined],
  ['failed', 'UndecidedError: It waits', undefined],
])(
  'offers Retry after a failure only if the approval step has passed: %s after "%s"',
  async (status, message, output) => {
    const error = { name: 'Error', message: 'It failed' };
    const events = [
      {
        type: 'log',
        body: { message, stepId: 'a' },
      },
      { type: 'recovered', body: {} },
      { type: 'log', body: { message: '', stepId: 'a', status } },
      { type: 'completion', body: { error } },
    ] as LogEvent[];
    expect((await mapAll(events)).at(-1)?.body).toEqual({ error, output });
  },
);
