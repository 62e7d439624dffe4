import { calcPrice, type PriceCalculation } from '@pydantic/genai-prices';
import type { UsageEntry } from './usageSchema';

/** Details of a model call that affect its price, in addition to the token counts of a {@link UsageEntry}. @public */
export interface ListPriceOptions {
  /** Amounts by their name in `@pydantic/genai-prices`, such as `web_searches`. */
  details?: Readonly<Record<string, number | undefined>>;
  /** Settings that can change the rates, such as `service_tier`. */
  context?: Readonly<Record<string, string>>;
  /** The URL of the model API. It identifies the provider if the entry doesn't. */
  url?: string;
  /** When the calls were made, for prices that depend on the date or the time of day. Default: now. */
  at?: Date;
}

/** The cost of model calls at the provider's list prices, in US dollars. @public */
export interface ListPrice {
  /** The total for all calls of the entry, not rounded. It is 0 for a model's `:free` variant. */
  usd: number;
  /** The details and settings that the price leaves out. */
  unpriced: string[];
}

/** OpenTelemetry's names that the library doesn't know, or takes for another provider. */
const PROVIDERS: Readonly<Record<string, string>> = {
  x_ai: 'x-ai',
  'gcp.gen_ai': 'google',
  'azure.ai.inference': 'azure',
  'azure.ai.openai': 'azure',
  azure_ai: 'azure',
};

/** By the key of their price. Without one, the library counts a fee as free, and audio as text. */
const FEES: Readonly<Record<string, string>> = {
  web_searches: 'web_searches_kcount',
  storage_searches: 'storage_searches_kcount',
  input_audio_tokens: 'input_audio_mtok',
  output_audio_tokens: 'output_audio_mtok',
};

/** A tag of Ollama, such as `:8b`, or a variant of OpenRouter. Not Bedrock's `:0`, or the name of a fine-tuned model. */
const VARIANT = /(?<=^[^:]+):(?!\d+$)[^:]+$/;

/** A response may name the model without the variant that was asked for. */
function getModel(entry: UsageEntry): string {
  const requested = entry['gen_ai.request.model'] ?? '';
  const answered = entry['gen_ai.response.model'];
  return !answered || requested.startsWith(`${answered}:`)
    ? requested
    : answered;
}

/**
 * Estimates the cost of calls to a language model in US dollars, from their token counts and the providers' published
 * prices that are bundled with the plugin. Returns undefined if the model has no known price, or if the counts
 * contradict each other.
 * @public
 */
export function getListPrice(
  entry: UsageEntry,
  options: ListPriceOptions = {},
): ListPrice | undefined {
  const { details = {}, context = {} } = options;
  const [variant = ''] = VARIANT.exec(getModel(entry)) ?? [];
  if (variant === ':free') return { usd: 0, unpriced: [] };
  const price = calculateAverageCall(entry, options);
  // The data has models without prices, for which the library returns 0. It also takes a variant for its namesake.
  if (!price?.total_price || !price.model.id.endsWith(variant))
    return undefined;
  const fees = Object.entries(FEES).flatMap(([name, key]) =>
    details[name] && !price.model_price[key] ? [name] : [],
  );
  const settings = Object.entries(context).flatMap(([name, value]) => {
    const { [name]: _, ...others } = context;
    const plain = calculateAverageCall(entry, { ...options, context: others });
    return plain?.total_price === price.total_price ? [`${name}=${value}`] : [];
  });
  return {
    usd: price.total_price * (entry.calls || 1),
    unpriced: [...fees, ...settings],
  };
}

/** Some models charge more per token for a long prompt, so the sum of many calls must not look like one. */
function calculateAverageCall(
  entry: UsageEntry,
  { details, context, url, at }: ListPriceOptions,
): PriceCalculation | undefined {
  const sums = {
    ...details,
    input_tokens: entry['gen_ai.usage.input_tokens'],
    output_tokens: entry['gen_ai.usage.output_tokens'],
    cache_read_tokens: entry['gen_ai.usage.cache_read.input_tokens'],
    cache_write_tokens:
      entry['gen_ai.usage.cache_creation.input_tokens'] ??
      entry['gen_ai.usage.cache_write.input_tokens'],
  };
  const usage = Object.fromEntries(
    Object.entries(sums).map(([name, sum = 0]) => [
      name,
      sum / (entry.calls || 1),
    ]),
  );
  const model = getModel(entry);
  try {
    for (const provider of listProviders(entry, url)) {
      const price = calcPrice(usage, model, {
        ...provider,
        priceContext: context,
        timestamp: at,
      });
      if (price) return price;
    }
  } catch {
    // For example, there are more cached tokens than input tokens.
  }
  return undefined;
}

/** Clients say "openai" for every compatible server. With "litellm", the model's name selects the provider. */
function listProviders(entry: UsageEntry, url: string | undefined) {
  const name = entry['gen_ai.provider.name'] || 'openai';
  if (name !== 'openai') return [{ providerId: PROVIDERS[name] ?? name }];
  return [
    ...(url ? [{ providerApiUrl: url }] : []),
    ...['litellm', 'openai', 'openrouter'].map(providerId => ({ providerId })),
  ];
}
