import { createHash } from 'node:crypto';
import { z } from 'zod';
import type {
  Llm,
  Log,
  ModelAnswer,
  ModelRequest,
  ObjectStore,
} from '../ports';
import { describeError } from '../StepError';
import { modelUsageSchema } from '../model/facts';
import { withDeadline } from './withDeadline';

/** The store waits minutes for an outage to end, which would use up the model's deadline. */
const STORE_TIMEOUT_MS = 10_000;

/** In the object's metadata, so that the object stays the plain text that older versions wrote. */
const detailsSchema = z.object({
  imagesAccepted: z.number().optional(),
  usage: modelUsageSchema.optional(),
});

/** Caches answers per job, so that a retry of the step does not pay for the same request again. */
export class CachedLlm implements Llm {
  readonly model: string;
  private readonly llm: Llm;
  private readonly parts: { store: ObjectStore; prefix: string; log: Log };

  constructor(
    llm: Llm,
    parts: { store: ObjectStore; prefix: string; log: Log },
  ) {
    this.llm = llm;
    this.model = llm.model;
    this.parts = parts;
  }

  async complete(
    request: ModelRequest,
    deadline?: AbortSignal,
  ): Promise<ModelAnswer> {
    const { store, prefix } = this.parts;
    const key = `${prefix}${digestOf(this.model, request)}.txt`;
    const cached = await this.ignoreFailure(this.read(key));
    if (cached) return cached;
    const answer = await this.llm.complete(request, deadline);
    // The next try may get a better answer than an unusable or cut one.
    if (answer.kind === 'text' && !answer.cut) {
      const { text, imagesAccepted, usage } = answer;
      const details = JSON.stringify({ imagesAccepted, usage });
      await this.ignoreFailure(
        store.put(key, Buffer.from(text), {
          contentType: 'text/plain; charset=utf-8',
          // Metadata must be ASCII.
          metadata: { details: Buffer.from(details).toString('base64') },
        }),
      );
    }
    return answer;
  }

  private async read(key: string): Promise<ModelAnswer | undefined> {
    const { store, log } = this.parts;
    const info = await store.head(key);
    if (!info) return undefined;
    const json = Buffer.from(info.metadata.details ?? '', 'base64').toString();
    const details = detailsSchema.parse(JSON.parse(json || '{}'));
    const text = (await store.get(key)).toString('utf8');
    log.info('the answer of the model is in the cache', { key });
    return { kind: 'text', text, ...details };
  }

  private async ignoreFailure<T>(work: Promise<T>): Promise<T | undefined> {
    try {
      return await withDeadline(work, STORE_TIMEOUT_MS, 'No answer from S3');
    } catch (error) {
      this.parts.log.warn('the model cache failed, continuing without it', {
        message: describeError(error),
      });
      return undefined;
    }
  }
}

function digestOf(model: string, request: ModelRequest): string {
  const hash = createHash('sha256');
  for (const part of [
    // Older versions also stored answers that were cut.
    'complete answers',
    model,
    request.system,
    ...request.texts,
    ...request.images,
    ...(request.imageLabels ?? []),
  ]) {
    // The length separates the parts: different requests never have the same hash input.
    hash.update(`${Buffer.byteLength(part)}:`).update(part);
  }
  return hash.digest('hex');
}
