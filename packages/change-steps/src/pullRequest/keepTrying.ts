import {
  DelegateBackoff,
  handleWhen,
  type IRetryBackoffContext,
  retry,
} from 'cockatiel';
import { reportProgress } from '../environment';
import { GitError } from '../git/Git';
import { Conflict, Unavailable } from '../StepError';

/** Other workloads can be faster at each write: the push, the new pull request, and its description. */
const MAX_CONFLICTS = 5;
const MAX_BACKOFF_SECONDS = 120;

/** Repeats `work` while the Git server is unavailable, and never earlier than it asks. Throws the last error if time runs out. */
export function keepTrying<T>(
  minutes: number,
  work: () => Promise<T>,
): Promise<T> {
  const deadline = Date.now() + minutes * 60_000;
  let conflicts = 0;
  let backoff = 1;
  let seconds = 0;
  const shouldRetry = (error: unknown) => {
    backoff = Math.min(backoff * 2, MAX_BACKOFF_SECONDS);
    seconds = Math.max(
      backoff,
      error instanceof Unavailable ? error.seconds : 0,
    );
    if (error instanceof Conflict) return ++conflicts < MAX_CONFLICTS;
    const isTemporary =
      error instanceof Unavailable ||
      (error instanceof GitError && error.isTemporary);
    if (!isTemporary || Date.now() + seconds * 1000 > deadline) return false;
    console.error(error.message);
    reportProgress(
      `The Git server is unavailable. Trying again in ${seconds} s`,
    );
    return true;
  };
  return retry(handleWhen(shouldRetry), {
    backoff: new DelegateBackoff<IRetryBackoffContext<unknown>>(
      () => seconds * 1000,
    ),
  }).execute(work);
}
