import {
  bulkhead,
  circuitBreaker,
  ConsecutiveBreaker,
  ExponentialBackoff,
  handleType,
  handleWhen,
  isBrokenCircuitError,
  retry,
  wrap,
} from 'cockatiel';
import type {
  CaptureResult,
  Log,
  PageBrowser,
  RenderOptions,
  RenderResult,
} from '../ports';
import { describeError, StepError } from '../StepError';
import { BrowserFailure } from './BrowserFailure';

export interface BrowserPolicy {
  parallel: number;
  firstDelayMs: number;
  maxDelayMs: number;
  /** The circuit opens after this many failures in a row. */
  failuresToOpen: number;
  /** Then nothing reaches the browser for this time. After it, one capture tests the browser. */
  openMs: number;
  /** The step gives up if every capture fails for this time. */
  patienceMs: number;
}

export const BROWSER_POLICY: BrowserPolicy = {
  parallel: 2,
  firstDelayMs: 500,
  maxDelayMs: 8_000,
  failuresToOpen: 5,
  openMs: 10_000,
  patienceMs: 60_000,
};

const MAX_QUEUE = 100;

/**
 * Adds a parallelism limit, retries and a circuit breaker to a browser. Retries and counts only failures of the
 * browser, not those of a page. While the circuit is open, captures wait for the browser. When `patienceMs` is over,
 * all of them fail with the same reason.
 */
export class ResilientBrowser implements PageBrowser {
  private readonly browser: PageBrowser;
  private readonly policy: BrowserPolicy;
  private readonly run: <T>(work: () => Promise<T>) => Promise<T>;
  /** Time of the first failure since the last success. */
  private failingSince: number | undefined;
  private lastFailure: BrowserFailure | undefined;
  private givenUp: StepError | undefined;

  constructor(browser: PageBrowser, log: Log, policy = BROWSER_POLICY) {
    this.browser = browser;
    this.policy = policy;
    const retries = retry(
      handleWhen(error => this.isWorthWaiting(error)),
      {
        // `patienceMs` ends the retries.
        maxAttempts: Number.MAX_SAFE_INTEGER,
        backoff: new ExponentialBackoff({
          initialDelay: policy.firstDelayMs,
          maxDelay: policy.maxDelayMs,
        }),
      },
    );
    retries.onRetry(({ delay }) => {
      log.warn('the browser is busy or gone, trying again', {
        delay: Math.round(delay),
        message: this.lastFailure?.message,
      });
    });
    const breaker = circuitBreaker(handleType(BrowserFailure), {
      halfOpenAfter: policy.openMs,
      breaker: new ConsecutiveBreaker(policy.failuresToOpen),
    });
    breaker.onBreak(() => {
      log.warn('the browser keeps failing and is left alone for a while', {
        seconds: policy.openMs / 1000,
      });
    });
    const wrapped = wrap(
      bulkhead(policy.parallel, MAX_QUEUE),
      retries,
      breaker,
    );
    this.run = work => wrapped.execute(work);
  }

  capture(url: string): Promise<CaptureResult> {
    return this.withRetries(() => this.browser.capture(url));
  }

  render(url: string, options: RenderOptions): Promise<RenderResult> {
    return this.withRetries(() => this.browser.render(url, options));
  }

  private async withRetries<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await this.run(() => this.tryOnce(work));
    } catch (error) {
      if (!(error instanceof BrowserFailure || isBrokenCircuitError(error))) {
        throw error;
      }
      this.givenUp ??= this.explain(error);
      throw this.givenUp;
    }
  }

  close(): Promise<void> {
    return this.browser.close();
  }

  private async tryOnce<T>(work: () => Promise<T>): Promise<T> {
    if (this.givenUp) {
      throw this.givenUp;
    }
    try {
      const result = await work();
      this.failingSince = undefined;
      this.givenUp = undefined;
      return result;
    } catch (error) {
      if (error instanceof BrowserFailure) {
        this.lastFailure = error;
        this.failingSince ??= Date.now();
        // The next capture starts as soon as this one ends.
        if (error.trouble === 'refused') this.givenUp ??= this.explain(error);
      }
      throw error;
    }
  }

  private isWorthWaiting(error: unknown): boolean {
    const mayPass =
      isBrokenCircuitError(error) ||
      (error instanceof BrowserFailure && error.trouble !== 'refused');
    return mayPass && this.failingMs() < this.policy.patienceMs;
  }

  private failingMs(): number {
    return Date.now() - (this.failingSince ?? Date.now());
  }

  private explain(error: unknown): StepError {
    const failure = this.lastFailure ?? error;
    const seconds = Math.round(this.failingMs() / 1000);
    const effort =
      this.lastFailure?.trouble === 'refused'
        ? ''
        : ` (nothing succeeded for ${seconds} s)`;
    return new StepError(`${describeFailure(failure)}${effort}`, {
      cause: failure,
    });
  }
}

/** Without the causes: the message of a BrowserFailure already includes them. */
function describeFailure(failure: unknown): string {
  return failure instanceof BrowserFailure
    ? failure.message
    : describeError(failure);
}
