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
