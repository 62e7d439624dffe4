import { z } from 'zod';
import { agentPath, type Environment } from './environment';
import { readOptionalJson } from './files';

const parameters = z.record(z.string(), z.unknown());

const previousSchema = z.object({
  comment: z.string().optional(),
  comments: z.array(z.object({ text: z.string() })).optional(),
  proposal: z
    .object({ actions: z.array(z.object({ parameters }).partial()) })
    .optional(),
  changes: z
    .object({ edited: z.record(z.string(), parameters).optional() })
    .optional(),
});

export type Previous = z.infer<typeof previousSchema>;

/** Undefined unless an approver sent the last proposal back. */
export const readPrevious = (
  environment: Environment,
): Promise<Previous | undefined> =>
  readOptionalJson(agentPath(environment, 'in/previous.json'), previousSchema);
