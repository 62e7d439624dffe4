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

/** Limits concurrent downloads. Tracks one entry per open file. */
export class DownloadLimiter {
  readonly #callers: string[] = [];
  readonly #maxTotal: number;

  /** `maxTotal` is the limit across all callers. */
  constructor({ maxTotal = MAX_TOTAL_DOWNLOADS }: { maxTotal?: number } = {}) {
    this.#maxTotal = maxTotal;
  }

  /** Holds a slot until the response closes. Throws if a limit is reached. */
  acquire(
    {
      principal,
    }: BackstageCredentials<BackstageUserPrincipal | BackstageServicePrincipal>,
    res: Response,
  ): void {
    // A closed response does not emit `close` again.
    if (res.closed) return;
    const name =
      principal.type === 'user' ? principal.userEntityRef : principal.subject;
    const own = this.#callers.filter(other => other === name).length;
    if (
      own >= MAX_DOWNLOADS_PER_CALLER ||
      this.#callers.length >= this.#maxTotal
    ) {
      res.set('Retry-After', RETRY_AFTER_SECONDS);
      throw own >= MAX_DOWNLOADS_PER_CALLER
        ? new TooManyRequestsError(
            `You're already downloading ${MAX_DOWNLOADS_PER_CALLER} files at once. Wait for one to finish`,
          )
        : new ServiceUnavailableError(
            'Too many downloads are in progress. Try again in a few seconds',
          );
    }
    this.#callers.push(name);
    res.once('close', () => {
      this.#callers.splice(this.#callers.indexOf(name), 1);
    });
  }
}
