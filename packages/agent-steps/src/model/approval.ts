import { z } from 'zod';

const approvalSchema = z.object({
  decision: z.literal('approve'),
  by: z.array(z.string()),
  comment: z.string(),
  actions: z.array(
    z.object({
      id: z.string(),
      kind: z.string(),
      title: z.string(),
      description: z.string().optional(),
      destructive: z.boolean().optional(),
      parameters: z.record(z.string(), z.unknown()).optional(),
    }),
  ),
});

/** What the step may do after the gate: the content of `approved.json`. */
export type Approval = z.infer<typeof approvalSchema>;

export function parseApproval(text: string): Approval {
  return approvalSchema.parse(JSON.parse(text));
}
