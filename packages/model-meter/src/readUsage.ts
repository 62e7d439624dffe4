import { extractUsage, findProvider, type Usage } from '@pydantic/genai-prices';
import { z } from 'zod';

/** The `usage` of a response, as the provider sent it. */
export type Report = Record<string, unknown>;

export interface CallUsage {
  /** By their names in `@pydantic/genai-prices`. */
  amounts: Usage;
  /** Settings that can raise the rates. */
  context: Record<string, string>;
  /** Billable things for which the library has no name. */
  unpriced: string[];
  /** Work that Anthropic bills beside the totals: compaction, and advice from another model. */
  iterations: Array<{ model?: string; amounts: Usage }>;
}

export const optional = <T>(schema: z.ZodType<T>) =>
  schema.optional().catch(undefined);
export const name = optional(z.string().min(1).max(256));
/** Gateways report 0 for a model that they have no price for. */
export const price = optional(z.coerce.number().positive());
const count = optional(z.int().min(0));

/** The fields that the library doesn't read. */
const reportSchema = z.object({
  total_tokens: count,
  cache_read_input_tokens: count,
  cache_creation_input_tokens: count,
  server_tool_use: optional(z.record(z.string(), count)),
  num_sources_used: count,
  num_server_side_tools_used: count,
  service_tier: name,
  speed: name,
  inference_geo: name,
  iterations: optional(z.array(z.looseObject({ type: name, model: name }))),
});

const costSchema = z.object({
  cost: z.union([z.object({ total_cost: price }), price]).optional(),
  is_byok: optional(z.boolean()),
  cost_details: optional(z.object({ upstream_inference_cost: price })),
  cost_in_usd_ticks: price,
});

/** An item in the output of the Responses API. */
export const outputItemSchema = z.object({
  type: name,
  action: optional(z.object({ type: name })),
});
export type OutputItem = z.infer<typeof outputItemSchema>;

const TICKS_PER_USD = 1e10;
const STANDARD = /^(auto|default|standard|on_demand|global|not_available)$/;
const COUNTED_OR_FREE_TOOLS = ['web_search_requests', 'web_fetch_requests'];
const UNPRICED_ITEMS = ['code_interpreter_call', 'image_generation_call'];

/** Reads Chat Completions, Responses, Embeddings and Anthropic's Messages. */
export function readUsage(
  report: Report,
  response: { model: string; serviceTier?: string; output: OutputItem[] },
): CallUsage {
  const { model, output } = response;
  const fields = reportSchema.parse(report);
  const { server_tool_use: tools, speed, inference_geo } = fields;
  const { num_sources_used, num_server_side_tools_used } = fields;
  const amounts = extractAmounts(report, model);
  const countItems = (type: string) =>
    output.filter(
      // Opening a page that a search has found is free.
      item =>
        item.type === type && (item.action?.type ?? 'search') === 'search',
    ).length;
  const service_tier = response.serviceTier ?? fields.service_tier;
  return {
    amounts: {
      ...amounts,
      web_searches:
        amounts.web_searches ??
        tools?.web_search_requests ??
        // OpenAI's search models search once for each call, and don't report it.
        (/^gpt-.*-search-/.test(model) ? 1 : countItems('web_search_call')),
      storage_searches: countItems('file_search_call'),
    },
    context: Object.fromEntries(
      Object.entries({ service_tier, speed, inference_geo }).flatMap(
        ([key, value]) =>
          value && !STANDARD.test(value) ? [[key, value]] : [],
      ),
    ),
    unpriced: [
      ...Object.entries({
        ...tools,
        num_sources_used,
        num_server_side_tools_used,
      }).flatMap(([key, uses]) =>
        uses && !COUNTED_OR_FREE_TOOLS.includes(key) ? [key] : [],
      ),
      ...UNPRICED_ITEMS.filter(countItems),
      ...(report.is_byok && report.cost ? ["the gateway's fee"] : []),
    ],
    iterations: (fields.iterations ?? [])
      .filter(({ type }) => type !== 'message')
      .map(item => ({ model: item.model, amounts: extractAmounts(item, '') })),
  };
}

/** What the gateway or the provider says that the call cost. */
export function readReportedCost(report: Report): number | undefined {
  const { cost, is_byok, cost_details, cost_in_usd_ticks } =
    costSchema.parse(report);
  const usd = typeof cost === 'object' ? cost.total_cost : cost;
  const upstream = cost_details?.upstream_inference_cost;
  // With your own provider key, OpenRouter's cost is only its fee.
  if (is_byok) return upstream && upstream + (usd ?? 0);
  return usd ?? (cost_in_usd_ticks && cost_in_usd_ticks / TICKS_PER_USD);
}

function extractAmounts(report: Report, model: string): Usage {
  const isChat = 'prompt_tokens' in report;
  const fields = reportSchema.parse(report);
  // Embeddings have no output.
  const usage = { completion_tokens: 0, output_tokens: 0, ...report };
  const extract = (provider: { providerId?: string }, flavor: string) => {
    const found = findProvider({ modelId: model, ...provider });
    try {
      return found ? extractUsage(found, { model, usage }, flavor).usage : {};
    } catch {
      // The provider has no such API, or a field is missing.
      return {};
    }
  };
  if (!isChat && !('input_tokens_details' in report))
    return extract({ providerId: 'anthropic' }, 'default');
  const own = isChat
    ? { ...extract({}, 'default'), ...extract({}, 'chat') }
    : {};
  const amounts: Usage = {
    ...own,
    ...extract({ providerId: 'openai' }, isChat ? 'chat' : 'responses'),
  };
  // LiteLLM repeats Anthropic's fields, and in a stream may leave OpenAI's at 0.
  amounts.cache_read_tokens ||= fields.cache_read_input_tokens;
  amounts.cache_write_tokens ||= fields.cache_creation_input_tokens;
  const { input_tokens: input = 0, output_tokens: output = 0 } = amounts;
  // Gemini and xAI report reasoning beside the completion. Gateways may move it inside, and only the total tells.
  const withReasoning = fields.total_tokens
    ? fields.total_tokens - input
    : (own.output_tokens ?? 0);
  return { ...amounts, output_tokens: Math.max(output, withReasoning) };
}
