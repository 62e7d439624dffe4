import {
  endsWithApiVersion,
  type Meter,
  type ModelCall,
} from '@agent-workloads/model-meter';
import { setTimeout as delay } from 'node:timers/promises';
import { TokenBucket } from 'limiter';
import OpenAI from 'openai';
import { Agent, ProxyAgent } from 'undici';
import { z } from 'zod';
import type { CompanyProxy } from '../egress/CompanyProxy';
import type { Llm, Log, ModelAnswer, ModelRequest, ModelUsage } from '../ports';
import { describeError, StepError } from '../StepError';
import { boundedFetch } from './boundedFetch';
import {
  CHECK_ADDRESS,
  explainModelError,
  isRequestTooLong,
  isRetryable,
  mayAcceptFewerImages,
} from './modelErrors';
import { RetryError, retryAfterMs, withRetries } from './retry';

/** Reasoning models think for minutes. */
const TIMEOUT_MS = 300_000;
/** Only our own limit counts. */
const NO_LIMITS = { headersTimeout: 0, bodyTimeout: 0 };
/** Long enough for a gateway's restart, or for a rate limit per minute. */
const RETRY_LIMITS = { totalMs: 90_000, maxDelayMs: 30_000, maxTries: 8 };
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
  /** Counts each try, because a failed one may be billed too. */
  meter?: Meter;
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

const tokenCount = z.number().int().nonnegative().optional().catch(undefined);
const modelName = z.string().min(1).max(200).optional().catch(undefined);
/** An answer counts also if these are missing or malformed. */
const usageSchema = z.object({
  model: modelName,
  usage: z
    .object({ prompt_tokens: tokenCount, completion_tokens: tokenCount })
    .optional()
    .catch(undefined),
});

/** Open models write their thoughts before the answer. Some servers leave out the first tag. */
const THOUGHTS = /^[^]*<\/think>|^\s*<think>[^]*/;

/** A model at an OpenAI-compatible endpoint. Limits the request rate, retries, and sends fewer images if they are refused. */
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
    // A Secret that was made from a file ends with a newline.
    const apiKey = options.apiKey.trim();
    this.client = new OpenAI({
      ...addressOf(options.url),
      apiKey,
      // We retry ourselves: the SDK reads only one of the two retry-after headers.
      maxRetries: 0,
      fetch: withoutKey(
        apiKey,
        boundedFetch(
          this.proxy
            ? new ProxyAgent({ uri: this.proxy.url, ...NO_LIMITS })
            : new Agent(NO_LIMITS),
        ),
      ),
    });
  }

  async complete(
    request: ModelRequest,
    deadline?: AbortSignal,
  ): Promise<ModelAnswer> {
    const answer = await this.completeWithFewerImages(request, deadline).catch(
      (error: unknown): ModelAnswer => ({
        kind: 'unusable',
        reason: deadline?.aborted
          ? 'the model did not answer before the deadline. Check that it is running, or use a faster model'
          : this.explain(error),
        ...(error instanceof RetryError &&
          isRequestTooLong(error.cause) && { isTooLong: true }),
      }),
    );
    if (answer.kind === 'unusable')
      this.options.log.warn('the model gave no usable answer', {
        reason: answer.reason,
      });
    return answer;
  }

  /** Tries all images, then the first one, then none. */
  private async completeWithFewerImages(
    request: ModelRequest,
    deadline?: AbortSignal,
  ): Promise<ModelAnswer> {
    try {
      return await this.completeWithRetries(request, deadline);
    } catch (error) {
      const isRefused =
        error instanceof RetryError && mayAcceptFewerImages(error.cause);
      if (!isRefused || request.images.length === 0) throw error;
      const images = request.images.slice(0, request.images.length > 1 ? 1 : 0);
      this.options.log.warn('asking the model again with fewer images', {
        images: images.length,
        message: describeError(error.cause),
      });
      const answer = await this.completeWithFewerImages(
        { ...request, images },
        deadline,
      );
      return answer.kind === 'text'
        ? { imagesAccepted: images.length, ...answer }
        : answer;
    }
  }

  private completeWithRetries(
    request: ModelRequest,
    signal?: AbortSignal,
  ): Promise<ModelAnswer> {
    const { firstDelayMs = 1000, log, meter, requestsPerMinute } = this.options;
    let tries = 0;
    const work = async () => {
      // The bucket's own waiting can't be aborted.
      while (!meter?.limit && !this.bucket.tryRemoveTokens(1))
        await delay(60_000 / requestsPerMinute, undefined, { signal });
      tries += 1;
      const send = (call?: ModelCall) =>
        this.completeOnce(request, signal, call);
      return meter ? meter.count(this.model, send, signal) : send();
    };
    return withRetries(work, {
      limits: { ...RETRY_LIMITS, firstDelayMs },
      isRetryable: error => isRetryable(error, tries),
      getRetryAfterMs,
      onRetry: (error, pause) =>
        log.warn('the model gave no answer, trying again', {
          delay: pause,
          message: describeError(error),
        }),
      signal,
    });
  }

  private explain(error: unknown): string {
    const { limit, limitMessage } = this.options.meter ?? {};
    const refusal = limit === 'no-price' ? "can't be used" : 'was not asked';
    if (limitMessage)
      return `the model ${refusal}. ${limitMessage.replace(/\.$/, '')}`;
    // The error for an invalid header would quote it.
    if (/[^ -~]/.test(this.options.apiKey.trim()))
      return "the model's key contains a line break or another invalid character. Check the Secret agent-workloads-litellm";
    const { cause, effort } =
      error instanceof RetryError ? error : { cause: error, effort: '' };
    // The meter could not store its sum.
    if (cause instanceof StepError) throw cause;
    const { problem, advice } = explainModelError(cause);
    // The rest of the URL may hold credentials.
    const { origin } = new URL(this.options.url);
    const through = this.proxy ? ` through the proxy ${this.proxy.name}` : '';
    const detail = quoted(describeError(cause));
    return `the model ${this.model} at ${origin} ${problem}${through}${effort}: ${detail}. ${advice}`;
  }

  private async completeOnce(
    request: ModelRequest,
    deadline?: AbortSignal,
    call?: ModelCall,
  ): Promise<ModelAnswer> {
    const { timeoutMs = TIMEOUT_MS } = this.options;
    const timeout = AbortSignal.timeout(timeoutMs);
    try {
      const { data, response } = await this.client.chat.completions
        .create(
          {
            // Only what every model takes: many refuse a temperature or a limit of tokens.
            model: this.model,
            // Some gateways stream unless they are told not to.
            stream: false,
            messages: [
              { role: 'system', content: request.system },
              { role: 'user', content: toUserContent(request) },
            ],
          },
          { signal: deadline ? AbortSignal.any([timeout, deadline]) : timeout },
        )
        .withResponse();
      call?.readHeaders(response.status, name => response.headers.get(name));
      call?.readBody(data);
      const usage = readUsage(data, response.headers);
      return {
        ...readCompletion(data, this.client.baseURL),
        ...(usage && { usage }),
      };
    } catch (error) {
      if (!timeout.aborted) throw error;
      // Another try would cost as much, and people wait for their report.
      return unusable(
        `the model did not answer within ${
          timeoutMs / 1000
        } seconds. Use a faster model`,
      );
    }
  }
}

/** Some text-only servers refuse an array of parts. */
function toUserContent({
  texts,
  images,
  imageLabels = [],
}: ModelRequest): string | OpenAI.ChatCompletionContentPart[] {
  if (images.length === 0) return texts.join('\n\n');
  const toPart = (text: string) => ({ type: 'text' as const, text });
  return [
    ...texts.map(toPart),
    ...images.flatMap((png, index) => [
      ...imageLabels.slice(index, index + 1).map(toPart),
      {
        type: 'image_url' as const,
        image_url: { url: `data:image/png;base64,${png.toString('base64')}` },
      },
    ]),
  ];
}

function readUsage(
  completion: unknown,
  headers: Headers,
): ModelUsage | undefined {
  const { model, usage } = usageSchema.safeParse(completion).data ?? {};
  const found = {
    // LiteLLM answers with the alias that it was asked for.
    model: modelName.parse(headers.get('x-litellm-model-name')) ?? model,
    inputTokens: usage?.prompt_tokens,
    outputTokens: usage?.completion_tokens,
  };
  return Object.values(found).some(value => value !== undefined)
    ? found
    : undefined;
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
      } that is no completion. ${CHECK_ADDRESS}`,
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

/** An address with a query names its version there, as those of Azure do. */
export function addressOf(url: string) {
  const { origin, pathname, search, searchParams } = new URL(url);
  const path = pathname.replace(/\/+$/, '');
  // People paste the whole address that their provider shows.
  const start = path.replace(/\/chat\/completions$/, '');
  const base = origin + start;
  return {
    baseURL:
      search || start !== path || endsWithApiVersion(start)
        ? base
        : `${base}/v1`,
    defaultQuery: Object.fromEntries(searchParams),
  };
}

/** LiteLLM renames the provider's retry-after header. */
function getRetryAfterMs(error: unknown): number | undefined {
  const headers = error instanceof OpenAI.APIError ? error.headers : undefined;
  return retryAfterMs(
    headers?.get('retry-after') ?? headers?.get('llm_provider-retry-after'),
  );
}
