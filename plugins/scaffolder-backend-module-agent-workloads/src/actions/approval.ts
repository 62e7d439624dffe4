import { createTemplateAction } from '@backstage/plugin-scaffolder-node';
import {
  obtainApproval,
  holdLaterSteps,
  proposalInput,
  simulateApproval,
  withRepeatWarning,
  withSingleUse,
  type ApprovalOptions,
  type HoldOptions,
  type SingleUseOptions,
} from '../approval';
import {
  ApprovalUsedError,
  loadDisplayNames,
  withReadableErrors,
  UndecidedError,
} from '../support';
import { examples } from './approval.examples';

/**
 * Requests an approval, and ends the task if a person must decide. After the decision, a user selects Retry, and
 * the task continues with its original steps and parameters and that user's credentials. So no worker is
 * blocked, and no credentials are stored.
 */
export const createApprovalAction = (
  options: ApprovalOptions & HoldOptions & SingleUseOptions,
) =>
  createTemplateAction({
    id: 'agent-workload:approval',
    description:
      'Requests approval for the steps that follow. Unless the policy auto-approves, the task stops at this step, and a user continues it with Retry once the request is approved.',
    supportsDryRun: true,
    examples,
    schema: {
      input: {
        title: z =>
          z
            .string()
            .min(1)
            .max(1024)
            .describe('The title of the request, shown to approvers.'),
        description: z =>
          z
            .string()
            .max(4096)
            .describe(
              'A longer explanation of the request, shown to approvers.',
            )
            .optional(),
        ...proposalInput,
        approvers: z =>
          z
            .array(z.string())
            .describe(
              "The entity refs of the users and groups who can approve. If an approval floor names approvers, entries that aren't among them are ignored. If none is left, the floor's approvers decide. Default: the approvers of the approval pipeline.",
            )
            .optional(),
        requiredApprovals: z =>
          z
            .number()
            .int()
            .min(1)
            .max(10)
            .describe(
              "How many different users must approve. An approval floor can raise it. Default: the pipeline's setting, or 1.",
            )
            .optional(),
        mustInclude: z =>
          z
            .array(z.string())
            .describe(
              'The entity refs of required groups. At least one member of each must approve.',
            )
            .optional(),
        mode: z =>
          z
            .enum(['Manual', 'PolicyThenManual'])
            .describe(
              "`Manual` always requires a person's approval, and an approval floor can enforce it. `PolicyThenManual` lets the policy auto-approve, and asks approvers if it requires a review. The step reports a confidence of 1, so it meets any confidence threshold unless an action states a lower one. Default: `Manual`.",
            )
            .optional(),
        timeout: z =>
          z
            .number()
            .int()
            .min(30)
            .max(604_800)
            .describe(
              'How many seconds approvers have to decide. After that, the request expires and the later steps never run, unless the approval pipeline holds or escalates it. Default: 259200 (three days).',
            )
            .optional(),
        parameters: z =>
          z
            .record(z.any())
            .describe(
              "The form values to show to approvers and pass to the policy. Default: all of the task's parameters, which don't include secrets.",
            )
            .optional(),
        cluster: z =>
          z
            .string()
            .describe(
              'The cluster in which the request is created. Default: `agentWorkloads.approvals.cluster` in app-config.',
            )
            .optional(),
        namespace: z =>
          z
            .string()
            .describe(
              'The namespace in which the request is created. Default: `agentWorkloads.approvals.namespace` in app-config.',
            )
            .optional(),
        pipeline: z =>
          z
            .string()
            .describe(
              'The pipeline whose approval rules and policy apply. Default: `agentWorkloads.approvals.pipeline` in app-config, or `approvals`.',
            )
            .optional(),
      },
      output: {
        decision: z =>
          z
            .literal('approve')
            .describe(
              'Always `approve`, because any other decision fails the step.',
            ),
        by: z =>
          z
            .array(z.string())
            .describe(
              'The entity refs of the users who approved, or `policy` for an auto-approval.',
            ),
        names: z =>
          z
            .array(z.string())
            .describe(
              'The display names of the approvers, in the same order as `by`.',
            ),
        comment: z =>
          z
            .string()
            .describe(
              'The comments of all approvers, joined by line breaks, or the reason for an auto-approval. Empty if there are none.',
            ),
        actions: z =>
          z
            .record(z.any())
            .describe(
              "The approved actions by ID, including the approvers' edits to their parameters. Excluded and denied actions are absent.",
            ),
        answers: z =>
          z
            .record(z.union([z.string(), z.number(), z.boolean()]))
            .describe("The approvers' answers to `questions`, by question ID."),
        url: z =>
          z
            .string()
            .describe("The path of the request's approval page in Backstage."),
      },
    },
    handler: ctx =>
      withReadableErrors(
        ctx.signal,
        'If the approval was already requested, it stays open.',
        async () => {
          const { url, approved } = ctx.isDryRun
            ? await simulateApproval(options, ctx)
            : await withSingleUse(options, ctx, () =>
                obtainApproval(options, ctx),
              );
          const { by, comment = '', actions, answers } = approved;
          const names = by.map(await loadDisplayNames(options, ctx, by));
          ctx.logger.info(`Approved by ${names.join(', ') || 'nobody'}`);
          ctx.output('decision', 'approve');
          ctx.output('by', by);
          ctx.output('names', names);
          ctx.output('comment', comment);
          ctx.output(
            'actions',
            Object.fromEntries(actions.map(action => [action.id, action])),
          );
          ctx.output('answers', answers);
          ctx.output('url', url);
        },
      ).catch(async error => {
        const reported =
          error instanceof UndecidedError
            ? await withRepeatWarning(options, ctx, error)
            : error;
        // After a completed run, a step with `failure()` could roll back what it did.
        if (
          error instanceof UndecidedError ||
          error instanceof ApprovalUsedError
        )
          await holdLaterSteps(options, ctx);
        throw reported;
      }),
  });
