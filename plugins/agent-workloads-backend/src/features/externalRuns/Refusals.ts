import type { ObjectRef } from '../../core/kube/storedObjects';

const FIRST_PAUSE_MS = 1_000;
const MAX_PAUSE_MS = 5 * 60_000;

/**
 * Pauses a whole namespace after a 403, such as that of a quota. With only the queue's backoff, each of its runs would try
 * again by itself, in the time of the other namespaces.
 */
export class Refusals {
  readonly #last = new Map<
    string,
    { name: string; at: number; pauseMs: number }
  >();

  add({ namespace, name }: ObjectRef, now: Date): void {
    const before = this.#last.get(namespace)?.pauseMs;
    const pauseMs = before
      ? Math.min(MAX_PAUSE_MS, 2 * before)
      : FIRST_PAUSE_MS;
    this.#last.set(namespace, { name, at: now.getTime(), pauseMs });
  }

  forget(namespace: string): void {
    this.#last.delete(namespace);
  }

  /** Undefined if the run needn't wait. The refused run waits longest, because the refusal may concern only that one. */
  getRetryTime({ namespace, name }: ObjectRef, now: Date): Date | undefined {
    const last = this.#last.get(namespace);
    if (!last) return undefined;
    const time =
      last.at + last.pauseMs + (name === last.name ? FIRST_PAUSE_MS : 0);
    return time > now.getTime() ? new Date(time) : undefined;
  }
}
