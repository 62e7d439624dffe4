import { ApiError } from '@agent-workloads/backstage-plugin-agent-workloads-common';

type FetchApi = { fetch: typeof fetch };

/** Longer than the backend tests a policy before it saves it. It reports a service that hangs much sooner. */
const DEADLINE_MS = 45_000;

/** The backend didn't respond in time. */
export class DeadlineError extends ApiError {
  constructor(ms: number) {
    super(0, `The backend didn’t respond within ${ms / 1000} seconds.`);
  }
}

/** Gives a deadline to each request that has no signal. Queries have one, with a deadline of their own. */
export function withDeadline(fetchApi: FetchApi): FetchApi {
  return {
    fetch(url, init = {}) {
      if (init.signal) return fetchApi.fetch(url, init);
      const controller = new AbortController();
      // Backstage may first wait for a new token, which the signal doesn't end.
      return new Promise((resolve, reject) => {
        const timer = setTimeout(() => {
          reject(new DeadlineError(DEADLINE_MS));
          controller.abort();
        }, DEADLINE_MS);
        fetchApi
          .fetch(url, { ...init, signal: controller.signal })
          .then(resolve, reject)
          .finally(() => clearTimeout(timer));
      });
    },
  };
}
