import type { LogEvent } from '@backstage/plugin-scaffolder-common';

/** The error with which the step `agent-workload:approval` ends its task while people decide. */
const UNDECIDED = 'UndecidedError';

/**
 * Returns a stateful mapper for one task's events, which rewrites the failure
 * events of a task that is only waiting for approval. Before 1.57, Backstage
 * hides its Retry button if a task has no error, so the output gets a Retry link.
 */
export function createWaitingEventMapper(
  retryUrl: string,
): (event: LogEvent) => LogEvent {
  let isWaiting = false;
  return event => {
    const { type, body } = event;
    if (type === 'recovered') isWaiting = false;
    if (type === 'log' && body.message.startsWith(`${UNDECIDED}: `)) {
      isWaiting = true;
      const message = 'People decide';
      return { ...event, body: { ...body, message, status: 'open' } };
    }
    if (type === 'log' && isWaiting && didNotRun(body)) {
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
