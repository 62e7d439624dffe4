import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { ContentInput } from '../extract/content/extractContent';
import type { PageInput } from '../extract/extractPage';
import { type PageContent, pageContentSchema } from '../model/facts';
import { type PageFacts, pageFactsSchema } from '../model/pageFacts';
import { describeError } from '../StepError';
import { withDeadline } from './withDeadline';

export type ExtractResult = { facts: PageFacts } | { message: string };
export type ContentResult = { content: PageContent } | { message: string };

export interface DomWorkerOptions {
  /** Path of the bundled worker script. */
  script: string;
  timeoutMs: number;
  maxHeapMb: number;
}

/**
 * Parses pages one by one in a thread with limits on memory and time. A page that exceeds them does not affect the
 * others.
 */
export class DomWorker {
  private worker: Promise<Worker> | undefined;
  private readonly options: DomWorkerOptions;

  constructor(options: DomWorkerOptions) {
    this.options = options;
  }

  extract(input: PageInput): Promise<ExtractResult> {
    return this.ask(input, value => ({ facts: pageFactsSchema.parse(value) }));
  }

  extractContent(input: ContentInput): Promise<ContentResult> {
    return this.ask(input, value => ({
      content: pageContentSchema.parse(value),
    }));
  }

  private async ask<T>(
    input: PageInput | ContentInput,
    parse: (value: unknown) => T,
  ): Promise<T | { message: string }> {
    this.worker ??= this.start();
    const worker = await this.worker;
    const { timeoutMs, maxHeapMb } = this.options;
    try {
      worker.postMessage(input);
      // Rejects if the worker emits "error".
      const answered = once(worker, 'message');
      const [answer] = await withDeadline(answered, timeoutMs, 'not done');
      const { value, message } = answer as Record<string, unknown>;
      return value === undefined
        ? { message: `The page could not be read: ${String(message)}` }
        : parse(value);
    } catch (error) {
      await this.stop();
      const isMemory =
        (error as { code?: string }).code === 'ERR_WORKER_OUT_OF_MEMORY';
      return {
        message: isMemory
          ? `The page needs more than ${maxHeapMb} MB to be read`
          : `The page could not be read: ${describeError(error)}`,
      };
    }
  }

  async stop(): Promise<void> {
    const worker = await this.worker?.catch(() => undefined);
    this.worker = undefined;
    await worker?.terminate();
  }

  private async start(): Promise<Worker> {
    const worker = new Worker(this.options.script, {
      resourceLimits: {
        maxOldGenerationSizeMb: this.options.maxHeapMb,
        stackSizeMb: 16,
      },
      // The worker parses untrusted pages, so it gets no secrets.
      env: {},
    });
    // The waiting call reports errors. A later error must not end the process.
    worker.on('error', () => {});
    await once(worker, 'message');
    return worker;
  }
}
