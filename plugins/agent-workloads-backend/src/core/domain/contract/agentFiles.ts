import { usageSchema } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import { actionSchema, proposalSchema } from './proposal';
import { resultEntrySchema, resultSchema } from './result';

const requestSchema = z
  .strictObject({
    objective: z
      .string()
      .describe('The task for the agent, in plain language.'),
    jobId: z
      .string()
      .describe(
        "An ID that all attempts of the workload share. Default: the workload's name.",
      ),
    attempt: z
      .int()
      .min(1)
      .describe('The number of this attempt, starting at 1.'),
    series: z
      .string()
      .regex(/^[a-z0-9-]{1,63}$/)
      .describe(
        'A key under which an agent can keep state between runs. It is the same for all runs of one schedule or, without a schedule, for all attempts of one workload.',
      ),
    requester: z
      .string()
      .optional()
      .describe(
        'The entity ref of the user who asked for this attempt. Absent if unknown, as for a workload from kubectl.',
      ),
    url: z
      .string()
      .optional()
      .describe("The URL of the attempt's page in Backstage."),
    batch: z
      .string()
      .optional()
      .describe(
        "An ID that all runs of a batch share, including those of batches that were copied from it. Absent if the run isn't part of a batch.",
      ),
    parameters: z
      .record(z.string(), z.string())
      .describe(
        "The pipeline's parameters by name, with its defaults for those that the workload doesn't set. Values that have their own field, such as `objective`, aren't repeated here.",
      ),
    targetUrls: z
      .array(z.string())
      .optional()
      .describe(
        'The URLs that the agent should work on. Absent if the workload names none.',
      ),
    feedback: z
      .string()
      .optional()
      .describe(
        'What to do differently, from the person who sent the previous attempt back or ran it again. Absent if there is no such comment.',
      ),
    target: z
      .strictObject({
        entityRef: z.string().describe('The entity ref of the catalog entity.'),
        owner: z
          .string()
          .describe("The entity ref of the entity's owner, who must approve."),
        repository: z
          .string()
          .describe(
            "The clone URL of the entity's repository, without credentials, `.git` or a trailing slash.",
          ),
        treePath: z
          .string()
          .describe(
            'The branch and the folder, joined with a slash. `HEAD` or an empty string means the default branch.',
          ),
      })
      .optional()
      .describe(
        "The catalog entity that the run works on. Absent if the pipeline doesn't work on one.",
      ),
    budget: z
      .strictObject({
        usd: z
          .number()
          .positive()
          .optional()
          .describe(
            "The maximum cost in US dollars: the pipeline's `runUsd`, or else its `monthUsd`. Don't call a model without a price under it. Absent if cost isn't limited.",
          ),
        tokens: z
          .int()
          .positive()
          .optional()
          .describe(
            "The maximum number of input and output tokens together. Absent if tokens aren't limited.",
          ),
      })
      .optional()
      .describe(
        'The limits for model calls, over all steps and retries of this attempt. Absent if the pipeline sets none.',
      ),
  })
  .describe(
    'The task and inputs of an attempt. The backend writes this file, and steps read it.',
  );

const actionResultsSchema = z
  .array(
    z.strictObject({
      id: z.string().describe('The ID of the action in the proposal.'),
      state: z
        .string()
        .describe(
          'How the action ended: `done`, `failed`, `perhapsDone` (the outcome is unknown, so check the target system) or `notDone` (it never ran).',
        ),
      task: z
        .string()
        .optional()
        .describe(
          'The ID of the scaffolder task, if the action started a software template.',
        ),
    }),
  )
  .optional();

const answersSchema = z
  .record(z.string(), z.union([z.string(), z.number(), z.boolean()]))
  .optional()
  .describe(
    "The approvers' answers to the proposal's questions, by question ID. Absent if there are none.",
  );

const commentsSchema = z
  .array(
    z.strictObject({
      by: z.string().describe("The entity ref of the comment's author."),
      text: z.string().describe('The full text of the comment.'),
    }),
  )
  .optional()
  .describe(
    "Each approver's comment with its author. Absent unless there are several comments.",
  );

const approvedSchema = z
  .strictObject({
    decision: z
      .literal('approve')
      .describe(
        'Always `approve`, because this file is only written for an approved gate.',
      ),
    by: z
      .array(z.string())
      .describe(
        'The entity refs of the users who approved, or the single entry `policy` after an auto-approval.',
      ),
    comment: z
      .string()
      .describe(
        "The comments of all approvers, joined with line breaks and cut at 1,024 characters. After an auto-approval, it has the policy's reasons. Empty if there are none.",
      ),
    comments: commentsSchema,
    actions: z
      .array(actionSchema)
      .describe(
        "The approved actions that the steps should run, with the approvers' edits. Excluded actions and those with `use` are left out.",
      ),
    answers: answersSchema,
    portal: actionResultsSchema.describe(
      'The results of the actions with `use`. The backend runs those itself, so steps must not repeat them. Absent if there are none.',
    ),
  })
  .describe(
    'What the steps after a gate may do. The backend writes this file when the gate is approved.',
  );

const previousSchema = z
  .strictObject({
    by: z
      .array(z.string())
      .describe('The entity refs of the users who sent the proposal back.'),
    comment: z
      .string()
      .describe(
        "The approver's instructions on what to change in this attempt.",
      ),
    comments: commentsSchema,
    proposal: proposalSchema
      .optional()
      .describe(
        "The proposal that was sent back, without the approver's changes. Absent if the gate had none.",
      ),
    changes: z
      .strictObject({
        excluded: z
          .array(z.string())
          .optional()
          .describe('The IDs of the actions that the approver excluded.'),
        included: z
          .array(z.string())
          .optional()
          .describe(
            'The IDs of the actions that the approver selected to run again, although an earlier attempt ran them, or may have.',
          ),
        edited: z
          .record(z.string(), z.record(z.string(), z.unknown()))
          .optional()
          .describe(
            'The complete parameters of each edited action, including unchanged ones, by action ID.',
          ),
        answers: answersSchema,
      })
      .optional()
      .describe(
        'What the approver changed before sending the proposal back. Absent if they changed nothing.',
      ),
    portal: actionResultsSchema.describe(
      'The results of the auto-approved actions that the backend started before the proposal was sent back. Absent if there are none.',
    ),
  })
  .describe(
    'What the previous attempt proposed, and why an approver sent it back. The backend writes this file only after Send back.',
  );

const resultsSchema = z
  .strictObject({
    done: z
      .array(
        resultEntrySchema
          .omit({ recorded: true, url: true })
          .extend({
            attempt: z
              .int()
              .min(1)
              .describe('The number of the attempt that reported this result.'),
          })
          .strict(),
      )
      .describe(
        'One result for each action ID, newest first, up to 1,000. If an action succeeded in any attempt, that success is listed, even if a later attempt failed.',
      ),
  })
  .describe(
    'The results that the steps of earlier attempts reported. The backend writes this file, and steps read it.',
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
