import { z } from 'zod';

const name = z.string().max(256).optional();
const count = z.int().min(0).max(1e12).optional();

/** Other fields are ignored, so that a step can pass on all of OpenTelemetry's attributes. */
const entrySchema = z.object({
  'gen_ai.request.model': name,
  'gen_ai.response.model': name,
  'gen_ai.provider.name': name,
  'gen_ai.usage.input_tokens': count.describe('Includes cached tokens.'),
  'gen_ai.usage.output_tokens': count,
  'gen_ai.usage.cache_read.input_tokens': count,
  'gen_ai.usage.cache_creation.input_tokens': count,
  'gen_ai.usage.cache_write.input_tokens': count.describe(
    "OpenTelemetry's newer name for cache_creation.",
  ),
  calls: count.describe('Default: 1.'),
  costUsd: z
    .number()
    .min(0)
    .max(1e6)
    .optional()
    .describe('Of all calls of this entry. Default: the list price.'),
  unpriced: name.describe(
    'Billable things that the cost leaves out. The run then shows "at least".',
  ),
});

/** The Zod schema of `out/usage.json`, the file in which a step reports its model calls. @public */
export const usageSchema = z
  .object({
    complete: z
      .boolean()
      .optional()
      .describe('False while the step runs, and if a call is not counted.'),
    limitReached: z
      .boolean()
      .optional()
      .describe('True if the budget kept the step from calling the model.'),
    models: z.array(entrySchema).max(100),
  })
  .describe('The model calls of one pod. The step writes it.');

/**
 * The token counts and cost of all calls that a pipeline step's pod made to one language model, as an entry of
 * `models` in the step's `out/usage.json`.
 * @public
 */
export type UsageEntry = z.infer<typeof usageSchema>['models'][number];
