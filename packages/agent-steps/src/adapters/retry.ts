import {
  DelegateBackoff,
  ExponentialBackoff,
  halfJitterGenerator,
  handleWhen,
  retry,
} from 'cockatiel';
import { addAbortListener } from 'node:events';

export interface RetryLimits {
  /** The last try starts exactly at this time. */
  totalMs: number;
  firstDelayMs: number;
  maxDelayMs: number;
  maxTries?: number;
}

/** The pause that a `retry-after` header asks for. */
export function retryAfterMs(
  header: string | null | undefined,
): number | undefined {
  if (!header) return undefined;
  const ms = /^\d+(\.\d+)?$/.test(header.trim())
    ? Number(header) * 1000
    : Date.parse(header) - Date.now();
  return Number.isFinite(ms) ? Math.max(ms, 0) : undefined;
}

/** All tries failed, or a retry can't help. The cause is the last error. */
export class RetryError extends Error {
  readonly attempts: number;
  readonly elapsedMs: number;

  constructor(cause: unknown, attempts: number, elapsedMs: number) {
    super('Gave up', { cause });
    this.name = 'RetryError';
    this.attempts = attempts;
    this.elapsedMs = elapsedMs;
  }

  /** For messages. Empty after a single try. */
  get effort(): string {
    return this.attempts === 1
      ? ''
      : ` after ${this.attempts} tries in ${Math.round(
          this.elapsedMs / 1000,
        )} s`;
  }
}

/** Retries with exponential backoff until a limit is reached. The signal ends it at once. */
export async function withRetries<T>(
  work: () => Promise<T>,
  options: {
    limits: RetryLimits;
    isRetryable: (error: unknown) => boolean;
    /** The pause that the other side asks for. If there is no time for it, a retry can't help. */
    getRetryAfterMs?: (error: unknown) => number | undefined;
    onRetry?: (error: unknown, pause: number) => void;
    signal?: AbortSignal;
  },
): Promise<T> {
  const { limits, isRetryable, getRetryAfterMs, onRetry, signal } = options;
  const started = Date.now();
  const getLeftMs = () => started + limits.totalMs - Date.now();
  let attempts = 0;
  let lastError: unknown;
  let interrupt = (_reason: unknown) => {};
  let abortListener: Disposable | undefined;
  // The jitter keeps pods that failed together from retrying together.
  let backoff = new ExponentialBackoff({
    initialDelay: limits.firstDelayMs,
    maxDelay: limits.maxDelayMs,
    generator: halfJitterGenerator,
  }).next();
  const getAskedMs = () => getRetryAfterMs?.(lastError) ?? 0;
  const policy = retry(
    handleWhen(error => {
      lastError = error;
      return isRetryable(error) && getAskedMs() < getLeftMs();
    }),
    {
      maxAttempts: (limits.maxTries ?? Infinity) - 1,
      backoff: new DelegateBackoff(() => {
        const pause = Math.min(backoff.duration, getLeftMs());
        backoff = backoff.next(undefined);
        return Math.max(pause, getAskedMs());
      }),
    },
  );
  policy.onRetry(({ delay }) => {
    onRetry?.(lastError, Math.round(delay));
    // Cockatiel's pauses ignore the signal.
    abortListener = signal && addAbortListener(signal, interrupt);
  });
  try {
    return await new Promise<T>((resolve, reject) => {
      interrupt = reject;
      const attempt = () => {
        abortListener?.[Symbol.dispose]();
        signal?.throwIfAborted();
        attempts += 1;
        return work();
      };
      policy.execute(attempt, signal).then(resolve, reject);
    });
  } catch (error) {
    signal?.throwIfAborted();
    throw new RetryError(error, attempts, Date.now() - started);
  }
}
