import type { UsageEntry } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import {
  type Budget,
  describeLimit,
  findLimit,
  hasLimit,
  isMeasured,
  lacksPrice,
  type Limit,
} from './budget';
import { ModelCall } from './ModelCall';

export interface MeterOptions {
  /** The path of usage.json. */
  file: string;
  budget: Budget;
  /** The model's URL. If it is that of a provider, its list prices apply. */
  url?: string;
  /** Calls of other pods. They count against the budget, but are not in this pod's file. */
  earlier?: UsageEntry[];
  /** Calls that this pod has already made. */
  own?: UsageEntry[];
  /** Gets the file's content before and after each call. */
  share?(content: string): Promise<void>;
}

const AMOUNTS = [
  'gen_ai.usage.input_tokens',
  'gen_ai.usage.output_tokens',
  'gen_ai.usage.cache_read.input_tokens',
  'gen_ai.usage.cache_creation.input_tokens',
  'calls',
  'costUsd',
] as const;

export class Meter {
  /** Set once the budget has refused a call. */
  limit: Limit | undefined;
  private entries: UsageEntry[];
  private readonly open = new Set<ModelCall>();
  private settled: Promise<unknown> = Promise.resolve();

  constructor(private readonly options: MeterOptions) {
    this.entries = options.own ?? [];
    this.write(false);
  }

  get limitMessage(): string | undefined {
    return this.limit && describeLimit(this.limit, this.options.budget);
  }

  /**
   * Runs `send` and counts it, or rejects if the budget is used up. Under a budget, calls take turns: a call's cost is
   * known only when it ends, so any two that overlap could both exceed the budget. For the same reason, a call without a
   * price is rejected only after it was sent.
   */
  count<T>(
    model: string,
    send: (call: ModelCall) => Promise<T>,
    signal?: AbortSignal,
  ): Promise<T> {
    const turn = hasLimit(this.options.budget) ? this.settled : undefined;
    const result = Promise.resolve(turn).then(async () => {
      signal?.throwIfAborted();
      const call = new ModelCall(model.slice(0, 256), this.options.url);
      const answer = await this.run(call, send);
      // Otherwise a step that needs only one call would never be refused.
      if (lacksPrice(this.options.budget, this.entries))
        this.refuse('no-price');
      return answer;
    });
    this.settled = Promise.allSettled([this.settled, result]).then(() => {});
    return result;
  }

  /** Waits for open calls, and writes the final file. */
  async close(): Promise<void> {
    await this.settled;
    this.write(true);
  }

  private async run<T>(
    call: ModelCall,
    send: (call: ModelCall) => Promise<T>,
  ): Promise<T> {
    const { budget, earlier = [], share } = this.options;
    const limit =
      this.limit ?? findLimit(budget, [...earlier, ...this.entries]);
    if (limit) this.refuse(limit);
    // If the pod is killed now, the file still has this call.
    this.open.add(call);
    try {
      const content = this.write(false);
      await share?.(content);
      return await send(call);
    } catch (error) {
      call.readError(error);
      throw error;
    } finally {
      this.open.delete(call);
      this.entries = addCall(this.entries, call);
      const content = this.write(false);
      await share?.(content);
    }
  }

  private refuse(limit: Limit): never {
    this.limit = limit;
    this.write(false);
    throw new Error(this.limitMessage);
  }

  private write(isFinal: boolean): string {
    const { file } = this.options;
    const models = [...this.open].reduce(addCall, this.entries);
    const content = JSON.stringify({
      complete: isFinal && models.every(isMeasured),
      limitReached: this.limit !== undefined,
      models,
    });
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(`${file}.tmp`, content);
    renameSync(`${file}.tmp`, file);
    return content;
  }
}

/** Priced, unpriced and unmeasured calls of a model stay apart. */
const getKey = (entry: UsageEntry): string =>
  JSON.stringify([
    entry['gen_ai.request.model'],
    entry['gen_ai.response.model'],
    entry['gen_ai.provider.name'],
    entry.costUsd === undefined,
    entry.unpriced,
    isMeasured(entry),
  ]);

function addCall(entries: UsageEntry[], call: ModelCall): UsageEntry[] {
  return call.toEntries().reduce(addEntry, entries);
}

function addEntry(entries: UsageEntry[], added: UsageEntry): UsageEntry[] {
  const same = entries.find(entry => getKey(entry) === getKey(added));
  for (const field of AMOUNTS) {
    const value = added[field];
    if (value !== undefined) added[field] = value + (same?.[field] ?? 0);
  }
  return [...entries.filter(entry => entry !== same), added];
}
