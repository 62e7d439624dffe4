import { z } from 'zod';
import type { Proposal, ProposedAction } from '../api';
import { isRecord } from '../isRecord';
import { isSafeKey } from '../validation';
import { exactNumber } from './exactNumbers';
import { sealedSchema } from './sealedSchema';

const confidence = z.number().min(0).max(1);

/** Any JSON Schema. What is none says nothing about the parameters. */
const anySchema = z.preprocess(
  given => (isRecord(given) ? given : {}),
  z.union([sealedSchema, z.record(z.string(), z.json())]),
);

/**
 * The maximum size, in bytes, of a file that an agent attaches to a proposed action in its `evidence` field, such as
 * the diff to be approved.
 * @public
 */
export const MAX_BOUND_FILE_BYTES = 8 * 1024 * 1024;
/** The backend reads each of them whenever it checks the gate. */
const MAX_BOUND_FILES = 20;

const paths = (description: string) =>
  z.array(z.string().max(4096)).max(1000).optional().describe(description);

const evidenceSchema = z
  .strictObject({
    file: z
      .string()
      .max(512)
      .refine(
        file => isSafeKey(`evidence/${file}`, 'evidence/'),
        'it is no path below out/evidence',
      )
      .describe('Its path below out/evidence of the same step.'),
    sha256: z.string().regex(/^[0-9a-f]{64}$/),
    command: z
      .string()
      .max(32_768)
      .optional()
      .describe('The command that made the file.'),
    prompt: z
      .string()
      .max(32_768)
      .optional()
      .describe('The prompt from which an agent made the file.'),
    ignoresFeedback: z
      .boolean()
      .optional()
      .describe(
        "True if comments can't change the file, so the page doesn't offer Send back.",
      ),
    failedCheck: z
      .strictObject({
        message: z.string().min(1).max(256),
        file: z
          .string()
          .max(512)
          .optional()
          .describe('The evidence file with its output.'),
      })
      .optional()
      .describe('A check of the file that did not pass. Pages show it in red.'),
    warnings: z
      .array(z.string().min(1).max(512))
      .max(10)
      .optional()
      .describe(
        'What may go wrong after the approval. The gate shows each as a warning.',
      ),
    paths: z
      .strictObject({
        generated: paths('The gate collapses them.'),
        outsideFolder: paths("They are outside the component's folder."),
        otherComponent: paths('They are in the folder of another component.'),
      })
      .optional()
      .describe('If the file is a diff: paths in it that the gate marks.'),
  })
  .describe(
    'An evidence file that the action uses, such as a diff. Approval is only possible while the file matches the given SHA-256.',
  );

/**
 * The Zod schema of one action that an agent proposes for approval, which is an entry of `actions` in
 * `out/proposal.json`.
 * @public
 */
export const actionSchema: z.ZodType<ProposedAction> = z.strictObject({
  id: z
    .string()
    .min(1)
    .max(128)
    .describe(
      'The ID of the action. Must be unique in the proposal, and stay the same if the step is retried.',
    ),
  title: z
    .string()
    .min(1)
    .max(256)
    .describe('A short summary of what the action does, shown to approvers.'),
  description: z
    .string()
    .max(4096)
    .optional()
    .describe('More details about the action, shown to approvers.'),
  kind: z
    .string()
    .min(1)
    .max(128)
    .optional()
    .describe(
      'The type of action, such as the name of a tool. Policies can match it, and the step after the gate uses it to select what to run.',
    ),
  use: z
    .string()
    .min(1)
    .max(256)
    .optional()
    .describe(
      'The ID of a Backstage action, such as scaffolder:execute-template. If set, the backend runs that action with `parameters` as its input, instead of passing it to a pipeline step.',
    ),
  parameters: z
    .record(z.string(), z.json())
    .optional()
    .describe('The input with which the action runs if it is approved.'),
  schema: anySchema
    .optional()
    .describe(
      'A JSON Schema of the parameters. Approvers can edit those that it describes with simple keywords.',
    ),
  evidence: evidenceSchema.optional(),
  confidence: confidence
    .optional()
    .describe('The confidence in this action, from 0 to 1.'),
  destructive: z
    .boolean()
    .optional()
    .describe(
      'True if the action is irreversible, and false if it can be undone.',
    ),
  independent: z
    .boolean()
    .optional()
    .describe(
      'True if the action depends on no other. If it has `use` and the policy allows it, the backend runs it while the others still wait for approval.',
    ),
  group: z
    .string()
    .max(128)
    .optional()
    .describe('A group name. Actions in the same group are shown together.'),
});

const question = {
  id: z
    .string()
    .min(1)
    .max(128)
    .describe('The unique ID of the question, used as the key of its answer.'),
  text: z
    .string()
    .min(1)
    .max(1024)
    .describe('The question, as shown to approvers.'),
};

const TYPE = 'The type of the answer: string, number or boolean.';
const CHOICES = 'The possible answers.';
const DEFAULT = 'The answer that is prefilled for approvers.';

/** Templates and tools also write numbers as texts. */
const choice = z
  .union([z.number(), z.string()])
  .refine(given => exactNumber(given) !== undefined, 'it is no number')
  // All choices are texts, because those of the first version were.
  .transform(given => String(exactNumber(given)))
  .pipe(z.string());

/** A question to the approvers. A default only helps them, so one that is no possible answer is left out. */
const questionSchema = z.discriminatedUnion('type', [
  z.strictObject({
    ...question,
    type: z.literal('string').describe(TYPE),
    enum: z
      .array(z.string().min(1).max(256))
      .min(1)
      .max(100)
      .optional()
      .describe(CHOICES),
    default: z.string().max(1024).optional().catch(undefined).describe(DEFAULT),
  }),
  z.strictObject({
    ...question,
    type: z.literal('number').describe(TYPE),
    enum: z.array(choice).min(1).max(100).optional().describe(CHOICES),
    default: z
      .preprocess(exactNumber, z.number())
      .optional()
      .catch(undefined)
      .describe(DEFAULT),
  }),
  z.strictObject({
    ...question,
    type: z.literal('boolean').describe(TYPE),
    default: z.boolean().optional().catch(undefined).describe(DEFAULT),
  }),
]);

/** The Zod schema of `out/proposal.json`, the file in which an agent proposes actions. @public */
export const proposalSchema: z.ZodType<Proposal> = z
  .strictObject({
    summary: z.string().max(4096).optional(),
    confidence: confidence.optional(),
    confidenceBasis: z
      .enum(['completeness'])
      .optional()
      .describe(
        'What the confidences of the proposal and its actions measure. completeness: how complete the data is.',
      ),
    incomplete: z
      .string()
      .max(1024)
      .optional()
      .describe(
        'What is missing, if the agent stopped early, e.g. at its budget. Only a person can approve such a proposal.',
      ),
    actions: z
      .array(actionSchema)
      .max(1000, 'there are more than 1,000 actions'),
    questions: z.array(questionSchema).max(20).optional(),
  })
  .superRefine(({ actions, questions = [] }, context) => {
    const files = actions.flatMap(({ evidence: one }) =>
      one ? one.sha256 + one.file : [],
    );
    if (new Set(files).size > MAX_BOUND_FILES)
      context.addIssue({
        code: 'custom',
        path: ['actions'],
        message: `they name more than ${MAX_BOUND_FILES} evidence files`,
      });
    for (const [key, what, items] of [
      ['actions', 'action', actions],
      ['questions', 'question', questions],
    ] as const) {
      const seen = new Set<string>();
      for (const [index, { id }] of items.entries()) {
        if (seen.has(id))
          context.addIssue({
            code: 'custom',
            path: [key, index, 'id'],
            message: `another ${what} has the id ${JSON.stringify(id)} too`,
          });
        seen.add(id);
      }
    }
  })
  .describe('What an agent proposes at a gate. The agent writes it.');
