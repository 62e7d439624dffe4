import type { Approval } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ReadOptions } from '../../core/api/artifacts/readArtifacts';
import type { RequestServices } from './services';
import { getApproval } from './answers';
import { recordReceipt } from './recordReceipt';
import { hasResult, isUndecided } from './toApprovalView';

/** Below the 30 seconds after which many proxies and load balancers give up. */
const MAX_WAIT_SECONDS = 25;
/** The results of actions are in the database, which nobody can watch. */
const RESULT_POLL_MS = 1_000;
/** No change tells that the stops can be read again, or that the policy allows a held approval. */
const HELD_POLL_MS = 5_000;

/** The calls that wait for an answer. Every replica watches the workloads and the stops, and wakes its own calls. */
export class LongPolls {
  readonly #services: RequestServices;
  /** By the request's id, which is also the name of its workload. */
  readonly #wakers = new Map<string, Set<() => void>>();
  #isStopping = false;

  constructor(services: RequestServices) {
    this.#services = services;
    for (const { workloads } of services.clusters.values())
      workloads.onChange(({ metadata }) => this.#wake(metadata.name));
    services.stops.onChange(() => this.#wakeAll());
  }

  /** Ends all calls, so that they don't delay a shutdown. */
  stop(): void {
    this.#isStopping = true;
    this.#wakeAll();
  }

  /** Returns the answer once there is nothing left to wait for, or after `seconds`. */
  async waitFor(
    id: string,
    seconds: number,
    caller: ReadOptions,
  ): Promise<Approval> {
    const approval = await this.#poll(id, seconds, caller);
    recordReceipt(this.#services, approval, caller.signal);
    return approval;
  }

  async #poll(
    id: string,
    seconds: number,
    caller: ReadOptions,
  ): Promise<Approval> {
    const { clock } = this.#services;
    const end =
      clock.now().getTime() + Math.min(seconds, MAX_WAIT_SECONDS) * 1000;
    const isOver = () => caller.signal.aborted || this.#isStopping;
    let wake = () => {};
    const waker = () => wake();
    const untilWoken = () =>
      new Promise<void>(resolve => {
        wake = resolve;
      });
    const wakers = this.#wakers.get(id) ?? new Set();
    this.#wakers.set(id, wakers.add(waker));
    caller.signal.addEventListener('abort', waker);
    try {
      for (let isFirst = true; ; isFirst = false) {
        // Before the read, so that a change during it isn't missed.
        const woken = untilWoken();
        const approval = await getApproval(this.#services, id, caller);
        const leftMs = end - clock.now().getTime();
        // Waits at least once unless it has ended, so that a client that repeats until `isEnded` does not spin.
        const isFinal = approval.isEnded || (!isFirst && !isOpen(approval));
        if (isFinal || leftMs <= 0 || isOver()) return approval;
        const cancel = clock.schedule(
          waker,
          Math.min(leftMs, getPollMs(approval)),
        );
        await woken;
        cancel();
        // An approval from before the wait may have been held since, so only an open answer is returned unread.
        if (isOver() && isOpen(approval)) return approval;
      }
    } finally {
      caller.signal.removeEventListener('abort', waker);
      wakers.delete(waker);
      if (wakers.size === 0) this.#wakers.delete(id);
    }
  }

  #wake(id: string): void {
    this.#wakers.get(id)?.forEach(wake => wake());
  }

  #wakeAll(): void {
    for (const id of this.#wakers.keys()) this.#wake(id);
  }
}

function isOpen(approval: Approval): boolean {
  return (
    approval.isHeld ||
    isUndecided(approval) ||
    hasResult(approval, ['queued', 'running', 'waiting'])
  );
}

/** How long the answer stays the same, unless its workload or the stops change. */
function getPollMs(approval: Approval): number {
  if (approval.isHeld) return HELD_POLL_MS;
  return isUndecided(approval) && !hasResult(approval)
    ? Infinity
    : RESULT_POLL_MS;
}
