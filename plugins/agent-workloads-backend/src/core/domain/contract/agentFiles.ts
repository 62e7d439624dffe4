import { usageSchema } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import { actionSchema, proposalSchema } from './proposal';
import { resultEntrySchema, resultSchema } from './result';

const requestSchema = z
  .strictObject({
    objective: z.string(),
    jobId: z.string(),
    attempt: z.int().min(1),
    series: z
      .string()
      .regex(/^[a-z0-9-]{1,63}$/)
      .describe(
        'The same for all runs of one schedule, or else for all attempts of one workload. A key for what an agent keeps between runs.',
      ),
    requester: z
      .string()
      .optional()
      .describe('Entity ref of the user who asked for this attempt.'),
    url: z.string().optional().describe("The run's page in Backstage."),
    batch: z
      .string()
      .optional()
      .describe(
        'The same for all runs of a batch, and of the batches that were copied from it.',
      ),
    parameters: z.record(z.string(), z.string()),
    targetUrls: z.array(z.string()).optional(),
    feedback: z.string().optional(),
    target: z
      .strictObject({
        entityRef: z.string(),
        owner: z
          .string()
          .describe('Entity ref of the user or group that must approve.'),
        repository: z
          .string()
          .describe(
            'Clone URL, without credentials, `.git` or a trailing slash.',
          ),
        treePath: z
          .string()
          .describe(
            'The branch and the folder, joined with a slash. `HEAD` or an empty string means the default branch.',
          ),
      })
      .optional()
      .describe('The catalog entity that the pipeline works on.'),
    budget: z
      .strictObject({
        usd: z.number().positive().optional(),
        tokens: z.int().positive().optional(),
      })
      .optional()
      .describe(
        'The limit for model calls, over all steps and retries of this attempt. Input and output tokens both count.',
      ),
  })
  .describe('What the workload asks for. The portal writes it.');

const actionResultsSchema = z
  .array(
    z.strictObject({
      id: z.string(),
      state: z.string().describe('done, failed, perhapsDone or notDone.'),
      task: z.string().optional().describe('Of a template.'),
    }),
  )
  .optional();

const answersSchema = z
  .record(z.string(), z.union([z.string(), z.number(), z.boolean()]))
  .optional()
  .describe('To the questions of the proposal, by id.');

const commentsSchema = z
  .array(z.strictObject({ by: z.string(), text: z.string() }))
  .optional()
  .describe('Each comment in full, if several approvers wrote one.');

const approvedSchema = z
  .strictObject({
    decision: z.literal('approve'),
    by: z.array(z.string()).describe('Users, or the policy.'),
    comment: z
      .string()
      .describe(
        'The comments of all approvers, joined with line breaks and cut at 1,024 characters.',
      ),
    comments: commentsSchema,
    actions: z.array(actionSchema),
    answers: answersSchema,
    portal: actionResultsSchema.describe(
      'How the actions with `use` ended. The portal has run them.',
    ),
  })
  .describe('What the steps after a gate may do. The portal writes it.');

const previousSchema = z
  .strictObject({
    by: z.array(z.string()),
    comment: z.string().describe('What to do better.'),
    comments: commentsSchema,
    proposal: proposalSchema.optional(),
    changes: z
      .strictObject({
        excluded: z.array(z.string()).optional().describe('Ids of actions.'),
        included: z
          .array(z.string())
          .optional()
          .describe('Ids of actions that should run again.'),
        edited: z
          .record(z.string(), z.record(z.string(), z.unknown()))
          .optional()
          .describe('All parameters of each edited action, by its id.'),
        answers: answersSchema,
      })
      .optional()
      .describe('What the approver changed before sending the proposal back.'),
    portal: actionResultsSchema.describe(
      'How the actions ended that the portal began before people decided.',
    ),
  })
  .describe(
    'What the last attempt proposed, and why people sent it back. The portal writes it.',
  );

const resultsSchema = z
  .strictObject({
    done: z
      .array(
        resultEntrySchema
          .omit({ recorded: true, url: true })
          .extend({ attempt: z.int().min(1) })
          .strict(),
      )
      .describe(
        'The newest attempt first. An action that worked once stays worked.',
      ),
  })
  .describe(
    'What the steps of earlier attempts reported. The portal writes it.',
  );

/** The content of `in/request.json`. */
export type AgentRequest = z.infer<typeof requestSchema>;
/** The content of `in/approved.json`. */
export type ApprovedFileContent = z.infer<typeof approvedSchema>;

/** The content of `in/previous.json`. */
export type PreviousFileContent = z.infer<typeof previousSchema>;
/** The content of `in/results.json`. */
export type ResultsFileContent = z.infer<typeof resultsSchema>;

/** The schemas of all files that agents and the backend exchange, by file name. */
export const AGENT_FILES = {
  'request.json': requestSchema,
  'proposal.json': proposalSchema,
  'previous.json': previousSchema,
  'approved.json': approvedSchema,
  'result.json': resultSchema,
  'results.json': resultsSchema,
  'usage.json': usageSchema,
};
