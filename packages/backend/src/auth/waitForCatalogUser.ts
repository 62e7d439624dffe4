import { setTimeout as sleep } from 'node:timers/promises';
import { NotFoundError } from '@backstage/errors';

/** How long a first sign-in waits until the catalog has read the example users. A busy machine needs over 20 s. */
const PATIENCE_MS = 50_000;
const PAUSE_MS = 500;

/**
 * Retries the sign-in until the catalog knows the user. On the first start, the portal is ready a few seconds before
 * the catalog has read its files.
 */
export async function waitForCatalogUser<T>(
  signIn: () => Promise<T>,
  options: { patienceMs?: number; pauseMs?: number } = {},
): Promise<T> {
  const { patienceMs = PATIENCE_MS, pauseMs = PAUSE_MS } = options;
  const giveUpAt = Date.now() + patienceMs;
  for (;;) {
    try {
      return await signIn();
    } catch (error) {
      const unknownYet =
        error instanceof Error && error.name === NotFoundError.name;
      if (!unknownYet || Date.now() + pauseMs > giveUpAt) {
        throw error;
      }
      await sleep(pauseMs);
    }
  }
}
