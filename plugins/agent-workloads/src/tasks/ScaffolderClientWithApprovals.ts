import {
  ScaffolderClient,
  type LogEvent,
  type ScaffolderStreamLogsOptions,
} from '@backstage/plugin-scaffolder-common';
import type { Observable } from '@backstage/types';
import ZenObservable from 'zen-observable';
import { RETRY_KEY } from './retryKey';
import { waitingEvents } from './waitingEvents';

/**
 * Backstage's client of the scaffolder, except that a task that waits for an approval is no red error on its page.
 * @public
 */
export class ScaffolderClientWithApprovals extends ScaffolderClient {
  override streamLogs(
    ...given: [ScaffolderStreamLogsOptions, { token?: string }?]
  ): Observable<LogEvent> {
    const task = encodeURIComponent(given[0].taskId);
    return ZenObservable.from(super.streamLogs(...given)).map(
      waitingEvents(`/agent-workloads/retry/${task}?key=${RETRY_KEY}`),
    );
  }
}
