import { z } from 'zod';

const name = z.string().optional();
const amount = z.number().min(0).optional();

/** The fields that add up. */
export const amountsSchema = z.object({
  'gen_ai.usage.input_tokens': amount,
  'gen_ai.usage.output_tokens': amount,
  'gen_ai.usage.cache_read.input_tokens': amount,
  'gen_ai.usage.cache_creation.input_tokens': amount,
  calls: amount,
  costUsd: amount,
});

const entrySchema = amountsSchema.extend({
  'gen_ai.request.model': name,
  'gen_ai.response.model': name,
  'gen_ai.provider.name': name,
});
export type UsageEntry = z.infer<typeof entrySchema>;

export const usageSchema = z.object({ models: z.array(entrySchema) });
