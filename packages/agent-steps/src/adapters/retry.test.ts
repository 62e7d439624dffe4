import { describe, expect, it } from 'vitest';
import { RetryError, withRetries } from './retry';

const quick = { totalMs: 300, firstDelayMs: 20, maxDelayMs: 60 };
const passing = { isRetryable: () => true };

describe('withRetries', () => {
  it('tries until it succeeds', async () => {
    let tries = 0;
    const work = async () => {
      tries += 1;
      if (tries < 4) throw new Error('down');
      return 'up';
    };
    await expect(
      withRetries(work, { ...passing, limits: quick }),
    ).resolves.toBe('up');
  });

  it('ends with the last failure, how often and how long it tried', async () => {
    const error = await withRetries(() => Promise.reject(new Error('down')), {
      ...passing,
      limits: quick,
    }).catch(caught => caught);
    expect(error).toBeInstanceOf(RetryError);
    expect(error.cause.message).toBe('down');
    expect(error.attempts).toBeGreaterThan(4);
    expect(error.elapsedMs).toBeGreaterThanOrEqual(300);
    expect(error.effort).toMatch(/^ after \d+ tries in \d+ s$/);
  });

  it('does not repeat what stays wrong', async () => {
    let tries = 0;
    const work = () => {
      tries += 1;
      return Promise.reject(new Error('forbidden'));
    };
    await expect(
      withRetries(work, { limits: quick, isRetryable: () => false }),
    ).rejects.toThrow(RetryError);
    expect(tries).toBe(1);
  });

  it('stops at once, in a pause too, when it is told to', async () => {
    const stop = new AbortController();
    const reason = new Error('evicted');
    setTimeout(() => stop.abort(reason), 50);
    const started = Date.now();
    await expect(
      withRetries(() => Promise.reject(new Error('down')), {
        ...passing,
        limits: { totalMs: 60_000, firstDelayMs: 30_000, maxDelayMs: 60_000 },
        signal: stop.signal,
      }),
    ).rejects.toBe(reason);
    expect(Date.now() - started).toBeLessThan(5_000);
  });
});
