import type { LoggerService } from '@backstage/backend-plugin-api';
import type { KindInfo } from './kinds';

export function createWatchErrorLogger(
  logger: LoggerService,
  { kind }: KindInfo,
  namespace = '',
): (problem: unknown, retryInMs: number) => void {
  return (problem, retryInMs) =>
    logger.warn('Failed to watch resources', {
      kind,
      namespace,
      retryInMs,
      error: String(problem),
    });
}
