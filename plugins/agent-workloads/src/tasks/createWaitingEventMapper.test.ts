import type { LogEvent } from '@backstage/plugin-scaffolder-common';
import { createWaitingEventMapper } from './createWaitingEventMapper';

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

it('shows no failure while people decide', () => {
  const events = endingWith('UndecidedError').map(
    createWaitingEventMapper('/retry'),
  );
  expect(JSON.stringify(events)).not.toMatch(/error|failed|skip/i);
  expect(events.at(-1)?.body).toMatchObject({
    output: { text: [{ content: 'It waits.' }], links: [{ url: '/retry' }] },
  });
});

it('leaves other failures as they are', () => {
  const events = endingWith('NotAllowedError');
  expect(events.map(createWaitingEventMapper('/retry'))).toEqual(events);
});

it('hides the cancellation with which the approval step holds later steps, but not one by a user', () => {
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
  const map = createWaitingEventMapper('/retry');
  expect(map(cancelled)).toEqual(cancelled);
  map(log);
  expect(map(cancelled)).toEqual({ type: 'log', body: { message: '' } });
});

const WITH_RETRY = { links: [expect.objectContaining({ url: '/retry' })] };

it.each([
  ['completed', 'UndecidedError: It waits', WITH_RETRY],
  ['completed', 'info: The task has passed its approval gate', WITH_RETRY],
  ['completed', 'info: Approved by another action', undefined],
  ['failed', 'UndecidedError: It waits', undefined],
])(
  'offers Retry after a failure only if the approval step has passed: %s after "%s"',
  (status, message, output) => {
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
    expect(events.map(createWaitingEventMapper('/retry')).at(-1)?.body).toEqual(
      { error, output },
    );
  },
);
