import type { Perf } from 'lru-cache';
import type { Clock } from './Clock';

/** The options with which an `LRUCache` expires entries after `ttlMs` on this clock. An entry with `ttl: 0` stays. */
export function timedBy(
  clock: Clock,
  ttlMs: number,
): { perf: Perf; ttl: number; ttlResolution: number } {
  const perf = { now: () => clock.now().getTime() };
  // The library still returns an entry that is exactly `ttl` old.
  return { perf, ttl: ttlMs - 1, ttlResolution: 0 };
}
