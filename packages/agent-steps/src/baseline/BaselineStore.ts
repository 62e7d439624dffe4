import type { z } from 'zod';
import type { Baseline } from '../model/baseline';
import type { ObjectStore } from '../ports';

/** Enough to find the older baselines behind those that later runs have published. */
const MAX_KEYS = 200;
const END_OF_TIME = 9_999_999_999_999;

export interface EarlierBaselines<T = Baseline> {
  /** Newest first. */
  baselines: T[];
  /** Keys of baselines that exist but can't be parsed. */
  unreadable: string[];
  /** A run that read its pages later has been published already. */
  isSuperseded: boolean;
}

/**
 * The baselines of one series. Each run writes its own object, named after the time of its pages so that the newest is
 * listed first. An older run therefore can't replace a newer baseline, and no lock or conditional write is needed.
 */
export class BaselineStore<T> {
  private readonly store: ObjectStore;
  private readonly prefix: string;
  private readonly schema: z.ZodType<T>;

  constructor(store: ObjectStore, prefix: string, schema: z.ZodType<T>) {
    this.store = store;
    this.prefix = prefix;
    this.schema = schema;
  }

  async readBefore(
    observedAt: string,
    limit: number,
  ): Promise<EarlierBaselines<T>> {
    const own = this.keyOf(observedAt);
    // S3 consoles create an object for a folder, which would sort like a newer baseline.
    const keys = (await this.store.list(this.prefix, MAX_KEYS)).filter(key =>
      /\/\d{13}\.json$/.test(key),
    );
    const baselines: T[] = [];
    const unreadable: string[] = [];
    for (const key of keys.filter(other => other > own)) {
      if (baselines.length === limit) break;
      const baseline = parseBaseline(await this.store.get(key), this.schema);
      if (baseline) baselines.push(baseline);
      else unreadable.push(key);
    }
    const isSuperseded = keys.some(other => other < own);
    return { baselines, unreadable, isSuperseded };
  }

  /** A retry of the step writes the same object again. */
  write(observedAt: string, baseline: T): Promise<void> {
    return this.store.put(
      this.keyOf(observedAt),
      Buffer.from(JSON.stringify(baseline)),
      { contentType: 'application/json' },
    );
  }

  private keyOf(observedAt: string): string {
    const countdown = String(END_OF_TIME - Date.parse(observedAt));
    return `${this.prefix}${countdown.padStart(13, '0')}.json`;
  }
}

function parseBaseline<T>(bytes: Buffer, schema: z.ZodType<T>): T | undefined {
  try {
    return schema.parse(JSON.parse(bytes.toString('utf8')));
  } catch {
    return undefined;
  }
}
