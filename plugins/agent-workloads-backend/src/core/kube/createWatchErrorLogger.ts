import type { LoggerService } from '@backstage/backend-plugin-api';
import type { KindInfo } from './kinds';

export function createWatchErrorLogger(
  logger: LoggerService,
  { kind, isNew }: KindInfo,
  namespace = '',
): (problem: unknown, retryInMs: number) => void {
  let lastError = '';
  return (problem, retryInMs) => {
    const error = String(problem);
    // An older installation may lack this kind for months while its other kinds work.
    const level = isNew && error === lastError ? 'debug' : 'warn';
    lastError = error;
    logger[level]('Failed to watch resources', {
      kind,
      namespace,
      retryInMs,
      error,
    });
  };
}
