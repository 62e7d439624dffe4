import type {
  BackstageCredentials,
  BackstageServicePrincipal,
  BackstageUserPrincipal,
} from '@backstage/backend-plugin-api';
import { CustomErrorBase, ServiceUnavailableError } from '@backstage/errors';
import type { Response } from 'express';

/** Each open file may need 8 MiB of memory until it is sent. */
const MAX_DOWNLOADS_PER_CALLER = 20;
const MAX_TOTAL_DOWNLOADS = 100;
const RETRY_AFTER_SECONDS = '5';

class TooManyRequestsError extends CustomErrorBase {
  readonly statusCode = 429;
}

/** The callers that read files now, one entry per file. */
export class DownloadLimiter {
  readonly #names: string[] = [];
  readonly #all: number;

  /** `all` is how many may read at a time. */
  constructor({ all = MAX_TOTAL_DOWNLOADS }: { all?: number } = {}) {
    this.#all = all;
  }

  /** Counts a reader until the response is closed. Throws if there are too many. */
  acquire(
    {
      principal,
    }: BackstageCredentials<BackstageUserPrincipal | BackstageServicePrincipal>,
    res: Response,
  ): void {
    // It does not emit `close` again.
    if (res.closed) return;
    const name =
      principal.type === 'user' ? principal.userEntityRef : principal.subject;
    const own = this.#names.filter(other => other === name).length;
    if (own >= MAX_DOWNLOADS_PER_CALLER || this.#names.length >= this.#all) {
      res.set('Retry-After', RETRY_AFTER_SECONDS);
      throw own >= MAX_DOWNLOADS_PER_CALLER
        ? new TooManyRequestsError(
            `You read ${MAX_DOWNLOADS_PER_CALLER} files at a time already; wait until one of them is there`,
          )
        : new ServiceUnavailableError(
            'Too many people are reading files now. Try again in a few seconds',
          );
    }
    this.#names.push(name);
    res.once('close', () => {
      this.#names.splice(this.#names.indexOf(name), 1);
    });
  }
}
