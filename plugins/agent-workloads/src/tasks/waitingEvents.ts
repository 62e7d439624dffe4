import type { LogEvent } from '@backstage/plugin-scaffolder-common';

/** The error with which the step `agent-workload:approval` ends its task while people decide. */
const UNDECIDED = 'UndecidedError';

/**
 * Returns a function for the events of one task, in their order. It turns those that call a waiting task failed into ones that
 * say what it waits for. Backstage hides its own buttons if a task has no error, so the output has a link for Retry.
 */
export function waitingEvents(retryUrl: string): (event: LogEvent) => LogEvent {
  let waits = false;
  return event => {
    const { type, body } = event;
    if (type === 'recovered') waits = false;
    if (type === 'log' && body.message.startsWith(`${UNDECIDED}: `)) {
      waits = true;
      const message = 'People decide';
      return { ...event, body: { ...body, message, status: 'open' } };
    }
    if (type === 'log' && waits && didNotRun(body)) {
      const message = `Step ${body.stepId} waits for the decision`;
      return { ...event, body: { ...body, message, status: 'open' } };
    }
    const { error, ...rest }: typeof body & { error?: Error } = body;
    if (type !== 'completion' || error?.name !== UNDECIDED) return event;
    const output = {
      text: [{ title: 'People decide', content: `${error.message}.` }],
      links: [{ title: 'Retry', icon: 'scaffolder', url: retryUrl }],
    };
    const waiting = { ...rest, output };
    return { ...event, body: waiting };
  };
}

/** The approval step cancels its task to hold back steps with `always()` or `failure()`, which then fail to start. */
function didNotRun({ status, message }: LogEvent['body']): boolean {
  return (
    status === 'skipped' ||
    (status === 'failed' && message.includes('has been cancelled'))
  );
}
