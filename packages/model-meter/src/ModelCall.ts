import type { UsageEntry } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';

const optional = <T>(schema: z.ZodType<T>) =>
  schema.optional().catch(undefined);
const count = optional(z.int().min(0));
const name = optional(z.string().min(1).max(256));
/** Gateways report 0 for a model that they have no price for. */
const price = optional(z.coerce.number().positive());
const details = optional(
  z.object({ cached_tokens: count, cache_write_tokens: count }),
);

/** The fields of Chat Completions, Responses, Embeddings and Anthropic's Messages. */
const reportSchema = z.object({
  prompt_tokens: count,
  completion_tokens: count,
  prompt_tokens_details: details,
  input_tokens: count,
  output_tokens: count,
  input_tokens_details: details,
  cache_read_input_tokens: count,
  cache_creation_input_tokens: count,
  cost: price,
});
type Report = z.infer<typeof reportSchema>;

const bodySchema = z.object({ model: name, usage: optional(reportSchema) });
const eventSchema = bodySchema.extend({
  type: name,
  response: optional(bodySchema),
  message: optional(bodySchema),
  choices: optional(z.array(z.object({ finish_reason: name }))),
});

const LAST_EVENT = /^(message_delta|response\.(completed|incomplete|failed))$/;
/** The gateway gave up, but the model may have gone on. */
const TIMEOUTS = [408, 504, 524];
const NOT_SENT =
  /ECONNREFUSED|ENOTFOUND|EAI_AGAIN|UNREACH|CONNECT_TIMEOUT|CERT|UNABLE_TO/;

/** Reads what one call used from its response. */
export class ModelCall {
  private report: Report = {};
  private model: string | undefined;
  private gateway: { model?: string; cost?: number } = {};
  private isFinal = false;
  private isFree = false;

  constructor(private readonly requestedModel: string) {}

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
    this.isFinal = true;
  }

  readEvent(data: unknown): void {
    const event = eventSchema.safeParse(data).data;
    if (!event) return;
    const { model, usage } = event.response ?? event.message ?? event;
    this.model = model ?? this.model;
    this.isFinal ||=
      LAST_EVENT.test(event.type ?? '') ||
      Boolean(event.choices?.some(choice => choice.finish_reason));
    if (!usage) return;
    const given = Object.entries(usage).filter(([, n]) => n !== undefined);
    // LiteLLM prices only the tokens that the same event names.
    const isPartial = Object.entries(this.report).some(
      ([field, n]) => n && !given.some(([other]) => other === field),
    );
    const cost = isPartial ? undefined : usage.cost;
    this.report = { ...this.report, ...Object.fromEntries(given), cost };
  }

  readError(error: unknown): void {
    if (!(error instanceof Error)) return;
    if ('status' in error && typeof error.status === 'number') {
      this.readHeaders(error.status, () => undefined);
    }
    this.isFree ||= 'code' in error && NOT_SENT.test(String(error.code));
    this.readError(error.cause);
  }

  /** Without tokens if the usage is unknown. Undefined if the call was refused, and so cost nothing. */
  toEntry(): UsageEntry | undefined {
    if (this.isFree) return undefined;
    const { report, gateway } = this;
    const entry = { 'gen_ai.request.model': this.requestedModel, calls: 1 };
    const cache = report.prompt_tokens_details ?? report.input_tokens_details;
    const read = cache?.cached_tokens ?? report.cache_read_input_tokens ?? 0;
    const written =
      cache?.cache_write_tokens ?? report.cache_creation_input_tokens ?? 0;
    // Only Anthropic leaves cached tokens out of the input.
    const input =
      report.prompt_tokens ??
      (report.input_tokens ?? 0) + (cache ? 0 : read + written);
    if (!this.isFinal || input === 0) return entry;
    const [, provider, model] = /^(.+?)\/(.+)/.exec(gateway.model ?? '') ?? [];
    return {
      ...entry,
      'gen_ai.response.model': model ?? gateway.model ?? this.model,
      'gen_ai.provider.name': provider,
      'gen_ai.usage.input_tokens': input,
      'gen_ai.usage.output_tokens':
        report.completion_tokens ?? report.output_tokens ?? 0,
      'gen_ai.usage.cache_read.input_tokens': read,
      'gen_ai.usage.cache_creation.input_tokens': written,
      costUsd: gateway.cost ?? report.cost,
    };
  }
}
