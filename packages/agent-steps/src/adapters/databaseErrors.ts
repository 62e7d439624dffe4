import { describeError, StepError } from '../StepError';
import type { RetryLimits } from './retry';

/** Codes of PostgreSQL and of the network for a restart, a failover, or a pooler that lost its server. */
const UNAVAILABLE_CODES = new Set([
  '57P01', // admin_shutdown
  '57P02', // crash_shutdown
  '57P03', // cannot_connect_now: it is starting
  '53300', // too_many_connections
  'ECONNREFUSED',
  'ECONNRESET',
  'EPIPE',
  'ETIMEDOUT',
  'EHOSTUNREACH',
  'ENETUNREACH',
  'ENOTFOUND',
  'EAI_AGAIN',
]);

/** Messages of the driver and the pooler, which have no code. */
const UNAVAILABLE_MESSAGES =
  /connection terminated|timeout exceeded when trying to connect|query read timeout|server conn crashed|server closed the connection|query_wait_timeout|the database system is (starting up|shutting down)|cannot connect to server|not queryable/i;

/** PgBouncer refuses with the code of a broken connection. Another try does not help. */
const REFUSED_MESSAGES =
  /no such database|database .* does not exist|authentication failed/i;

/** The lease was not renewed for so long that another pod may hold it. */
export class DatabaseSilence extends StepError {
  constructor(seconds: number, cause: unknown) {
    super(
      `PostgreSQL did not answer for ${seconds} s, so the lease on this crawl is lost: ${describeError(
        cause,
      )}`,
      { cause },
    );
    this.name = 'DatabaseSilence';
  }
}

/** Whether PostgreSQL is temporarily unavailable, so that a retry may succeed. */
export function isDatabaseUnavailable(error: unknown): boolean {
  if (error instanceof DatabaseSilence) {
    return true;
  }
  // Errors of other adapters may also have a refused connection as their cause.
  if (!(error instanceof Error) || error instanceof StepError) {
    return false;
  }
  if (error instanceof AggregateError) {
    return error.errors.some(isDatabaseUnavailable);
  }
  if (REFUSED_MESSAGES.test(error.message)) return false;
  const { code } = error as { code?: unknown };
  return (
    (typeof code === 'string' &&
      (UNAVAILABLE_CODES.has(code) || code.startsWith('08'))) ||
    UNAVAILABLE_MESSAGES.test(error.message)
  );
}

export const getDatabaseRetryLimits = (seconds: number): RetryLimits => ({
  totalMs: seconds * 1000,
  firstDelayMs: 250,
  maxDelayMs: 5_000,
});
