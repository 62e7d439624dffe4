import { AgentWorkloadsClient } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  ScaffolderClient,
  type LogEvent,
  type ScaffolderStreamLogsOptions,
} from '@backstage/plugin-scaffolder-common';
import type { Observable } from '@backstage/types';
import ZenObservable from 'zen-observable';
import { RETRY_KEY } from './retryKey';
import { createWaitingEventMapper } from './createWaitingEventMapper';
import { describeWait } from './describeWait';
import { submitTask } from './submitTask';

/**
 * A replacement for `ScaffolderClient` that shows a task that is waiting for
 * approval as waiting instead of failed.
 *
 * @public
 */
export class ScaffolderClientWithApprovals extends ScaffolderClient {
  readonly #api: AgentWorkloadsClient;

  /** Takes the same options as `ScaffolderClient`. */
  constructor(options: ConstructorParameters<typeof ScaffolderClient>[0]) {
    super(options);
    this.#api = new AgentWorkloadsClient(options);
  }

  /** Starts a task like `ScaffolderClient`. If the response is lost, it looks for the task instead of failing. */
  override scaffold(
    ...[request, options]: Parameters<ScaffolderClient['scaffold']>
  ): ReturnType<ScaffolderClient['scaffold']> {
    return submitTask(
      {
        scaffold: each => super.scaffold(each, options),
        listTasks: query => this.listTasks(query, options),
      },
      request,
    );
  }

  /**
   * Streams a task's events like `ScaffolderClient`, but rewrites those that report a wait for approval as a failure.
   */
  override streamLogs(
    ...given: [ScaffolderStreamLogsOptions, { token?: string }?]
  ): Observable<LogEvent> {
    const task = encodeURIComponent(given[0].taskId);
    const map = createWaitingEventMapper(
      `/agent-workloads/retry/${task}?key=${RETRY_KEY}`,
      message => describeWait(this.#api, message),
    );
    const events = super.streamLogs(...given);
    return new ZenObservable(observer => {
      // Later events wait for one whose request is being read, so that they keep their order.
      let queue = Promise.resolve();
      const enqueue = (emit: () => Promise<void> | void) => {
        queue = queue.then(emit).catch(error => observer.error(error));
      };
      const subscription = events.subscribe({
        next: event =>
          enqueue(async () => {
            for (const each of [await map(event)].flat()) observer.next(each);
          }),
        error: error => enqueue(() => observer.error(error)),
        complete: () => enqueue(() => observer.complete()),
      });
      return () => subscription.unsubscribe();
    });
  }
}
