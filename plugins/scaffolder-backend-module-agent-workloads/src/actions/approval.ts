import { PHRASES } from '@agent-workloads/backstage-plugin-agent-workloads-common';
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
              "The entity refs of up to 16 users and groups who can approve. If the approval floors (minimum requirements) in app-config or on the pipeline list approvers, other entries are ignored, and if none is left, the listed approvers decide. Default: the pipeline's default approvers, or else those of the floors, or else `agentWorkloads.defaults.approvers`.",
            )
            .optional(),
        requiredApprovals: z =>
          z
            .number()
            .int()
            .min(1)
            .max(10)
            .describe(
              "How many different users must approve, unless the policy auto-approves. A higher minimum in app-config or on the pipeline that handles the request takes precedence. Default: that pipeline's setting, or 1.",
            )
            .optional(),
        mustInclude: z =>
          z
            .array(z.string())
            .describe(
              'The entity refs of up to 4 groups, such as `group:default/security`. At least one member of each must approve, unless the policy auto-approves. The groups are added to `approvers`, unless an approval floor lists approvers.',
            )
            .optional(),
        mode: z =>
          z
            .enum(['Manual', 'PolicyThenManual'])
            .describe(
              "Who decides on the request. `Manual` always requires a person's approval, and app-config or the pipeline can enforce it. `PolicyThenManual` lets the pipeline's own policy or auto-approval rules approve it, and asks approvers otherwise. Default: `Manual`.",
            )
            .optional(),
        timeout: z =>
          z
            .number()
            .int()
            .min(30)
            .max(604_800)
            .describe(
              "How many seconds approvers have to decide. After that, the request expires and the template's later steps never run, unless the pipeline that handles it is set to keep waiting or to ask more approvers. Default: the pipeline's approval timeout, or `agentWorkloads.defaults.gateSeconds` in app-config, or three days.",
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
              'The Kubernetes cluster in which the approval request is created. Default: `agentWorkloads.approvals.cluster` in app-config.',
            )
            .optional(),
        namespace: z =>
          z
            .string()
            .describe(
              'The Kubernetes namespace in which the approval request is created. Default: `agentWorkloads.approvals.namespace` in app-config.',
            )
            .optional(),
        pipeline: z =>
          z
            .string()
            .describe(
              'The name of the pipeline (Argo WorkflowTemplate) that handles the approval request, and whose approval settings and policy apply. Default: `agentWorkloads.approvals.pipeline` in app-config, or `approvals`.',
            )
            .optional(),
      },
      output: {
        decision: z =>
          z
            .literal('approve')
            .describe(
              'The decision on the approval request. It is always `approve`, because any other decision fails the step.',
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
              'The entries of the `actions` input that were approved, by ID, with any edits that approvers made to their parameters. Those that approvers left out or that the policy denied are absent.',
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
          ctx.logger.info(PHRASES.taskPassed);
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
          await holdLaterSteps(options, ctx, reported);
        throw reported;
      }),
  });
