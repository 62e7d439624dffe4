import {
  getListPrice,
  type UsageEntry,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Usage } from '@pydantic/genai-prices';
import { z } from 'zod';
import {
  name,
  optional,
  outputItemSchema,
  price,
  readReportedCost,
  readUsage,
  type CallUsage,
  type OutputItem,
  type Report,
} from './readUsage';

const bodySchema = z.object({
  model: name,
  service_tier: name,
  output: optional(z.array(outputItemSchema)),
  usage: optional(z.record(z.string(), z.unknown())),
});
const eventSchema = bodySchema.extend({
  type: name,
  response: optional(bodySchema),
  message: optional(bodySchema),
  choices: optional(z.array(z.object({ finish_reason: name }))),
});

const NOT_IN_ENTRY = [
  'web_searches',
  'storage_searches',
  'cache_write_1h_tokens',
  'input_audio_tokens',
  'output_audio_tokens',
];
const LAST_EVENT = /^(message_delta|response\.(completed|incomplete|failed))$/;
/** The gateway gave up, but the model may have gone on. */
const TIMEOUTS = [408, 504, 524];
const NOT_SENT =
  /ECONNREFUSED|ENOTFOUND|EAI_AGAIN|UNREACH|CONNECT_TIMEOUT|CERT|UNABLE_TO/;

/** Reads what one call used from its response. */
export class ModelCall {
  /** The model has finished, so at most its usage is still to come. */
  hasEnded = false;
  private report: Report = {};
  private cost: number | undefined;
  private serviceTier: string | undefined;
  private output: OutputItem[] = [];
  private model: string | undefined;
  private gateway: { model?: string; cost?: number } = {};
  private isFree = false;

  constructor(
    private readonly requestedModel: string,
    private readonly url?: string,
  ) {}

  readHeaders(status: number, get: (header: string) => unknown): void {
    this.isFree = status >= 300 && !TIMEOUTS.includes(status);
    this.gateway = {
      // In the body, LiteLLM repeats the alias that it was asked for.
      model: name.parse(get('x-litellm-model-name')),
      cost: price.parse(get('x-litellm-response-cost')),
    };
  }

  /** The whole body of a response that is no stream. */
  readBody(body: unknown): void {
    this.readEvent(body);
    this.hasEnded = true;
  }

  readEvent(data: unknown): void {
    const event = eventSchema.safeParse(data).data;
    if (!event) return;
    const body = event.response ?? event.message ?? event;
    const { model, usage } = body;
    this.model = model ?? this.model;
    this.serviceTier = body.service_tier ?? this.serviceTier;
    this.output = body.output ?? this.output;
    this.hasEnded ||=
      LAST_EVENT.test(event.type ?? '') ||
      Boolean(event.choices?.some(choice => choice.finish_reason));
    if (!usage) return;
    const given = Object.fromEntries(
      Object.entries(usage).filter(([, value]) => value !== null),
    );
    // LiteLLM prices only the tokens that the same event names.
    const isPartial = Object.entries(this.report).some(
      ([field, tokens]) =>
        field.endsWith('_tokens') && tokens && !(field in given),
    );
    this.cost = isPartial ? undefined : readReportedCost(given);
    this.report = { ...this.report, ...given };
  }

  readError(error: unknown): void {
    if (!(error instanceof Error)) return;
    if ('status' in error && typeof error.status === 'number') {
      this.readHeaders(error.status, () => undefined);
    }
    this.isFree ||= 'code' in error && NOT_SENT.test(String(error.code));
    this.readError(error.cause);
  }

  /** Without tokens if the usage is unknown. Empty if the call was refused, and so cost nothing. */
  toEntries(): UsageEntry[] {
    if (this.isFree) return [];
    const { report, gateway, serviceTier, output } = this;
    const entry = { 'gen_ai.request.model': this.requestedModel, calls: 1 };
    const [, provider, rest] = /^(.+?)\/(.+)/.exec(gateway.model ?? '') ?? [];
    const answering = rest ?? gateway.model ?? this.model;
    const model = answering ?? this.requestedModel;
    const usage = readUsage(report, { model, serviceTier, output });
    if (!usage.amounts.input_tokens) return [entry];
    const toEntry = (amounts: Usage, other = answering): UsageEntry => ({
      ...entry,
      'gen_ai.response.model': other,
      'gen_ai.provider.name': provider,
      'gen_ai.usage.input_tokens': amounts.input_tokens ?? 0,
      'gen_ai.usage.output_tokens': amounts.output_tokens ?? 0,
      'gen_ai.usage.cache_read.input_tokens': amounts.cache_read_tokens ?? 0,
      'gen_ai.usage.cache_creation.input_tokens':
        amounts.cache_write_tokens ?? 0,
    });
    // Anthropic reports the input at the start of a stream, and bills it even if the stream is cut.
    if (!this.hasEnded)
      return [
        entry,
        { ...this.withListPrice(toEntry(usage.amounts), usage), calls: 0 },
      ];
    // A gateway in front of OpenRouter may repeat only its fee.
    const cost = report.is_byok ? this.cost : (gateway.cost ?? this.cost);
    return [
      { ...toEntry(usage.amounts), costUsd: cost },
      ...usage.iterations.map(item => ({
        ...toEntry(item.amounts, item.model),
        calls: 0,
        costUsd: cost === undefined ? undefined : 0,
      })),
    ].map((part, index) =>
      cost === undefined
        ? this.withListPrice(part, {
            ...usage,
            ...usage.iterations[index - 1],
          })
        : part,
    );
  }

  /** Prices each call by itself, because sums hide long prompts, tiers and fees. */
  private withListPrice(entry: UsageEntry, usage: CallUsage): UsageEntry {
    const { amounts: details, context } = usage;
    const listed = getListPrice(entry, { details, context, url: this.url });
    // The backend may know a newer model, but sees only its tokens.
    const left = listed?.unpriced ?? [
      ...NOT_IN_ENTRY.filter(key => details[key]),
      ...Object.entries(context).map(pair => pair.join('=')),
    ];
    const unpriced = [...usage.unpriced, ...left].join(', ').slice(0, 256);
    return { ...entry, costUsd: listed?.usd, ...(unpriced && { unpriced }) };
  }
}
