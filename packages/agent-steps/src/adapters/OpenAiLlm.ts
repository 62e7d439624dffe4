import { TokenBucket } from 'limiter';
import OpenAI from 'openai';
import { Agent, ProxyAgent } from 'undici';
import { z } from 'zod';
import type { CompanyProxy } from '../egress/CompanyProxy';
import type { Llm, Log, ModelAnswer, ModelRequest } from '../ports';
import { describeError, StepError } from '../StepError';
import { AnswerTooLarge, boundedFetch } from './boundedFetch';
import { GaveUp, retryAfterMs, withPatience } from './withPatience';

/** Reasoning models think for minutes. */
const TIMEOUT_MS = 300_000;
/** Only our own limit counts. */
const NO_LIMITS = { headersTimeout: 0, bodyTimeout: 0 };
/** The deadline of the step is later. */
const PATIENCE = { totalMs: 180_000, maxDelayMs: 30_000, maxTries: 8 };
/** Size of the token bucket: this many requests can start at once. */
const BURST = 3;

export interface OpenAiLlmOptions {
  /** OpenAI-compatible endpoint, with or without /v1. */
  url: string;
  apiKey: string;
  model: string;
  requestsPerMinute: number;
  log: Log;
  proxy?: CompanyProxy;
  /** For tests. */
  firstDelayMs?: number;
  timeoutMs?: number;
}

/** Only the fields that we use. A proxy may answer with anything. */
const completionSchema = z.object({
  choices: z
    .array(
      z.object({
        message: z.object({
          // Some reasoning models answer with parts, of which the thoughts have no `text`.
          content: z
            .string()
            .or(
              z
                .array(z.object({ text: z.string().optional() }))
                .transform(parts => parts.map(part => part.text).join('')),
            )
            .nullish(),
          refusal: z.string().nullish(),
        }),
        finish_reason: z.string().nullish(),
      }),
    )
    .min(1),
});

/** The request itself can't be answered, e.g. because it is too long for the model. */
const REFUSED_REQUEST = [400, 413, 422];
/** LiteLLM, or a gateway before the model, did not wait for the answer. */
const TOO_SLOW = [408, 504, 524];
/** Open models write their thoughts before the answer. Some servers leave out the first tag. */
const THOUGHTS = /^[^]*<\/think>|^\s*<think>[^]*/;

/** A model behind LiteLLM. Limits the request rate and retries after 429 and 5xx. */
export class OpenAiLlm implements Llm {
  readonly model: string;
  private readonly client: OpenAI;
  private readonly bucket: TokenBucket;
  private readonly options: OpenAiLlmOptions;
  private readonly proxy: CompanyProxy | undefined;

  constructor(options: OpenAiLlmOptions) {
    this.options = options;
    this.model = options.model;
    const { hostname } = new URL(options.url);
    this.proxy = options.proxy?.leadsTo(hostname) ? options.proxy : undefined;
    this.bucket = new TokenBucket({
      bucketSize: BURST,
      tokensPerInterval: options.requestsPerMinute,
      interval: 'minute',
    });
    this.bucket.content = BURST;
    this.client = new OpenAI({
      ...addressOf(options.url),
      apiKey: options.apiKey,
      // We retry ourselves: the SDK reads only one of the two retry-after headers.
      maxRetries: 0,
      fetch: withoutKey(
        options.apiKey,
        boundedFetch(
          this.proxy
            ? new ProxyAgent({ uri: this.proxy.url, ...NO_LIMITS })
            : new Agent(NO_LIMITS),
        ),
      ),
    });
  }

  async complete(request: ModelRequest): Promise<ModelAnswer> {
    const answer = await this.completePatiently(request);
    if (answer.kind === 'unusable')
      this.options.log.warn('the answer of the model is of no use', {
        reason: answer.reason,
      });
    return answer;
  }

  private async completePatiently(request: ModelRequest): Promise<ModelAnswer> {
    const { firstDelayMs = 1000, log } = this.options;
    const work = async () => {
      await this.bucket.removeTokens(1);
      return this.completeOnce(request);
    };
    try {
      return await withPatience(work, {
        patience: { ...PATIENCE, firstDelayMs },
        isPassing,
        askedPause,
        onRetry: (error, delay) =>
          log.warn('the model gave no answer, trying again', {
            delay,
            message: describeError(error),
          }),
      });
    } catch (error) {
      if (!(error instanceof GaveUp)) throw error;
      const { cause } = error;
      if (cause instanceof OpenAI.APIError && TOO_SLOW.includes(cause.status))
        return unusable(
          `the model's endpoint did not wait for the answer (HTTP ${cause.status})`,
        );
      throw this.explain(error);
    }
  }

  private explain({ cause, effort }: GaveUp) {
    const { model, url } = this.options;
    const reason = describeError(cause).slice(0, 500);
    const through = this.proxy ? ` through the proxy ${this.proxy.name}` : '';
    return new StepError(
      `The model ${model} at ${url} gave no answer${through}${effort}: ${reason}. Check litellm_url of the environment, the model's name and the Secret agent-workloads-litellm, then run the job again.`,
      { cause },
    );
  }

  private async completeOnce(request: ModelRequest): Promise<ModelAnswer> {
    const { timeoutMs = TIMEOUT_MS } = this.options;
    const signal = AbortSignal.timeout(timeoutMs);
    let completion: unknown;
    try {
      completion = await this.client.chat.completions.create(
        {
          // Only what every model takes: many refuse a temperature or a limit of tokens.
          model: this.model,
          // Some gateways stream unless they are told not to.
          stream: false,
          messages: [
            { role: 'system', content: request.system },
            {
              role: 'user',
              content: [
                ...request.texts.map(text => ({ type: 'text' as const, text })),
                ...request.images.map(png => ({
                  type: 'image_url' as const,
                  image_url: {
                    url: `data:image/png;base64,${png.toString('base64')}`,
                  },
                })),
              ],
            },
          ],
        },
        { signal },
      );
    } catch (error) {
      // Another try would cost as much, and people wait for their report.
      if (signal.aborted)
        return unusable(
          `the model did not answer within ${timeoutMs / 1000} seconds`,
        );
      const reason = garbageReason(error);
      const isAboutImages =
        request.images.length > 0 && /image|vision|modal/i.test(reason ?? '');
      if (reason)
        return unusable(
          isAboutImages
            ? `${reason}. The request has screenshots: the model ${this.model} must read images`
            : reason,
        );
      throw error;
    }
    return readCompletion(completion, this.client.baseURL);
  }
}

type Fetch = ReturnType<typeof boundedFetch>;

/** Gateways repeat a key that they refuse. Their words go to logs, pages and reports. */
function withoutKey(key: string, fetch: Fetch): Fetch {
  // A shorter one is a placeholder, and could be a word of the answer.
  if (key.length < 8) return fetch;
  return async (input, init) => {
    const answer = await fetch(input, init);
    const text = (await answer.text()).replaceAll(key, '[the key]');
    return new Response(text || null, answer);
  };
}

/** For the middle of a sentence. */
function quoted(words: string): string {
  return words.slice(0, 300).replace(/\.$/, '');
}

function unusable(reason: string): ModelAnswer {
  return { kind: 'unusable', reason };
}

/** Why there is no text, by the reason for the end of the answer. */
const EMPTY: Readonly<Record<string, string>> = {
  length: 'the model reached its limit before it wrote anything',
  content_filter: "the model's provider held its answer back",
};

/** Some gateways send their errors with HTTP 200. */
const errorSchema = z.object({ error: z.object({ message: z.string() }) });

function readCompletion(completion: unknown, address: string): ModelAnswer {
  const { error } = errorSchema.safeParse(completion).data ?? {};
  if (error)
    return unusable(`the model's endpoint says: ${quoted(error.message)}`);
  const parsed = completionSchema.safeParse(completion);
  const [choice] = parsed.data?.choices ?? [];
  if (!choice) {
    const isPage = typeof completion === 'string' && /^\s*</.test(completion);
    return unusable(
      `${address} answered with ${
        isPage ? 'a web page' : 'something'
      } that is no completion. Check litellm_url of the environment`,
    );
  }
  const { message, finish_reason: end } = choice;
  const text = (message.content ?? '').replace(THOUGHTS, '');
  if (message.refusal)
    return unusable(`the model refused: ${quoted(message.refusal)}`);
  if (text.trim() === '')
    return unusable(EMPTY[end ?? ''] ?? 'the model gave an empty answer');
  return end === 'length' || end === 'content_filter'
    ? { kind: 'text', text, cut: true }
    : { kind: 'text', text };
}

/** The reason if nobody can get a better answer to this request. The report then has no summary, but does not fail. */
function garbageReason(error: unknown): string | undefined {
  if (
    error instanceof OpenAI.APIError &&
    REFUSED_REQUEST.includes(error.status ?? 0)
  )
    return `the model did not take the request: ${quoted(error.message)}`;
  if (error instanceof SyntaxError) {
    return "the model's endpoint answered with broken JSON";
  }
  return error instanceof AnswerTooLarge ||
    (error as { cause?: unknown }).cause instanceof AnswerTooLarge
    ? "the model's endpoint answered with more than can be read"
    : undefined;
}

/** An address with a query names its version there, as those of Azure do. */
function addressOf(url: string) {
  const { origin, pathname, search, searchParams } = new URL(url);
  const path = pathname.replace(/\/+$/, '');
  // People paste the whole address that their provider shows.
  const start = path.replace(/\/chat\/completions$/, '');
  const base = origin + start;
  return {
    baseURL:
      search || start !== path || /\/v\d+$/.test(base) ? base : `${base}/v1`,
    defaultQuery: Object.fromEntries(searchParams),
  };
}

function isPassing(error: unknown): boolean {
  if (error instanceof OpenAI.APIConnectionError) {
    // Waiting makes no certificate trusted.
    return !/certificate/i.test(describeError(error));
  }
  if (error instanceof OpenAI.APIError && typeof error.status === 'number') {
    return [408, 409, 429].includes(error.status) || error.status >= 500;
  }
  // fetch reports an interrupted answer with its own errors.
  return error instanceof TypeError;
}

/** LiteLLM renames the provider's retry-after header. */
function askedPause(error: unknown): number | undefined {
  const headers = error instanceof OpenAI.APIError ? error.headers : undefined;
  return retryAfterMs(
    headers?.get('retry-after') ?? headers?.get('llm_provider-retry-after'),
  );
}
