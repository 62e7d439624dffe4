import type { Clock } from '../../runtime/Clock';

/** A page asks for the list of files, and then for each picture in it. */
const CACHE_TTL_MS = 60_000;
/** A read has at most 256 KiB of text, or a list of 1,000 files. */
const MAX_CACHE_ENTRIES = 200;

/**
 * Remembers what the object store answered, because pages ask again and again. The files of an ended run don't change any
 * more. Decisions and signed records don't depend on it.
 */
export class ArtifactReadCache {
  readonly #clock: Clock;
  readonly #kept = new Map<
    string,
    { until: number; answer: Promise<unknown> }
  >();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Keys of different types must differ. */
  get<T>(
    key: string,
    { isEnded }: { isEnded: boolean },
    read: () => Promise<T>,
  ): Promise<T> {
    const now = this.#clock.now().getTime();
    const known = this.#kept.get(key);
    if (known && now < known.until) return known.answer as Promise<T>;
    const answer = read();
    this.#kept.delete(key);
    const until = isEnded ? Infinity : now + CACHE_TTL_MS;
    this.#kept.set(key, { until, answer });
    answer.catch(() => this.#kept.delete(key));
    const [oldest] = this.#kept.keys();
    if (this.#kept.size > MAX_CACHE_ENTRIES && oldest)
      this.#kept.delete(oldest);
    return answer;
  }
}
