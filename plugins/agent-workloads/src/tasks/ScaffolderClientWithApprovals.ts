import {
  ScaffolderClient,
  type LogEvent,
  type ScaffolderStreamLogsOptions,
} from '@backstage/plugin-scaffolder-common';
import type { Observable } from '@backstage/types';
import ZenObservable from 'zen-observable';
import { RETRY_KEY } from './retryKey';
import { createWaitingEventMapper } from './createWaitingEventMapper';

/**
 * A replacement for `ScaffolderClient` that shows a task that is waiting for
 * approval as waiting instead of failed.
 *
 * @public
 */
export class ScaffolderClientWithApprovals extends ScaffolderClient {
  /**
   * Streams a task's events like `ScaffolderClient`, but rewrites those that report a wait for approval as a failure.
   */
  override streamLogs(
    ...given: [ScaffolderStreamLogsOptions, { token?: string }?]
  ): Observable<LogEvent> {
    const task = encodeURIComponent(given[0].taskId);
    return ZenObservable.from(super.streamLogs(...given)).map(
      createWaitingEventMapper(
        `/agent-workloads/retry/${task}?key=${RETRY_KEY}`,
      ),
    );
  }
}
