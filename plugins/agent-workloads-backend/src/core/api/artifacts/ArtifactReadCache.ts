import { LRUCache } from 'lru-cache';
import type { Clock } from '../../runtime/Clock';
import { timedBy } from '../../runtime/timedBy';

/** A page requests the list of files, and then each image in it. */
const CACHE_TTL_MS = 60_000;
/** A read has at most 512 KiB of text, or a list of 1,000 files. */
const MAX_CACHE_ENTRIES = 200;

/**
 * Caches S3 reads, because pages repeat them. The files of a finished run no longer change.
 * The outcomes of gates and signed records don't depend on this cache.
 */
export class ArtifactReadCache {
  readonly #answers: LRUCache<string, Promise<unknown>>;

  constructor(clock: Clock) {
    this.#answers = new LRUCache({
      max: MAX_CACHE_ENTRIES,
      ...timedBy(clock, CACHE_TTL_MS),
    });
  }

  /** Keys of different types must differ. */
  get<T>(
    key: string,
    { isEnded }: { isEnded: boolean },
    read: () => Promise<T>,
  ): Promise<T> {
    const cached = this.#answers.get(key);
    if (cached) return cached as Promise<T>;
    const answer = read();
    this.#answers.set(key, answer, isEnded ? { ttl: 0 } : {});
    answer.catch(() => this.#answers.delete(key));
    return answer;
  }
}
