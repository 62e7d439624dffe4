import { PHRASES } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { LogEvent } from '@backstage/plugin-scaffolder-common';

/** The error with which the step `agent-workload:approval` ends its task while people decide. */
const UNDECIDED = 'UndecidedError';

/**
 * Returns a stateful mapper for one task's events, which rewrites the failure
 * events of a task that is only waiting for approval. Backstage has a Retry
 * button only with `EXPERIMENTAL_recovery`, so the output gets a Retry link.
 */
export function createWaitingEventMapper(
  retryUrl: string,
  describeWait: (
    message: string,
  ) => Promise<{ title: string; content: string }>,
): (event: LogEvent) => Promise<LogEvent | LogEvent[]> {
  const links = [{ title: 'Retry', icon: 'scaffolder', url: retryUrl }];
  let approvalStep: string | undefined;
  let state: 'running' | 'holding' | 'waiting' | 'approved' = 'running';
  return async event => {
    const { type, body } = event;
    if (type === 'recovered') state = 'running';
    if (type === 'log' && body.message.includes(PHRASES.taskHeld))
      state = 'holding';
    if (type === 'log' && body.message.includes(PHRASES.taskPassed))
      approvalStep = body.stepId;
    // Without that flag, the page would stop reading here, and miss why the task ends.
    if (type === 'cancelled' && state === 'holding')
      return { ...event, type: 'log', body: { message: body.message } };
    if (type === 'log' && body.message.startsWith(`${UNDECIDED}: `)) {
      state = 'waiting';
      approvalStep = body.stepId;
      // The page keeps a step's timer running until an event ends the step.
      return [
        {
          ...event,
          body: { ...body, message: 'The task pauses', status: 'completed' },
        },
        {
          ...event,
          body: { ...body, message: 'People decide', status: 'open' },
        },
      ];
    }
    if (type === 'log' && state === 'waiting' && didNotRun(body)) {
      const message = `Step ${body.stepId} waits for the decision`;
      return { ...event, body: { ...body, message, status: 'open' } };
    }
    if (
      type === 'log' &&
      body.status === 'completed' &&
      body.stepId === approvalStep
    )
      state = 'approved';
    const { error, ...rest }: typeof body & { error?: Error } = body;
    if (type !== 'completion' || !error) return event;
    if (error.name !== UNDECIDED) {
      // A later step has failed, and the approval still counts.
      const failed = { ...body, output: { links } };
      return state === 'approved' ? { ...event, body: failed } : event;
    }
    const output = { text: [await describeWait(error.message)], links };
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
