import { isDeepStrictEqual } from 'node:util';
import { NotAllowedError, toError } from '@backstage/errors';
import type {
  ActionContext,
  ScaffolderService,
} from '@backstage/plugin-scaffolder-node';
import type { JsonObject } from '@backstage/types';
import {
  type ApprovalRequest,
  type LaunchPreview,
  PHRASES,
  type WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  createIdempotencyKey,
  requireValidPreview,
  buildWorkloadPath,
} from '../actions/launch';
import {
  getInitiatorOptions,
  poll,
  humanizeMessage,
  UndecidedError,
  type Backoff,
  type CatalogOptions,
  type BackendOptions,
} from '../support';
import { hasErrorName } from '../support/hasErrorName';
import { assertCredentialsKept, assertResumable } from './assertResumable';
import { assertStepsFollow } from './assertStepsFollow';
import { createDryRunApproval, type Approved } from './decision';
import { describeLaterSteps, type LaterSteps } from './describeLaterSteps';
import { escapeMarkdown } from './escapeMarkdown';
import { formatRetryLink } from './formatRetryLink';
import { CONFIDENCE, listAuthorWarnings, buildProposal } from './request';

/** The services and settings of the approval action. */
export interface ApprovalOptions extends BackendOptions, CatalogOptions {
  scaffolder: Pick<ScaffolderService, 'getTask'>;
  /** Where requests are created by default, from `agentWorkloads.approvals`. */
  defaults: Pick<ApprovalRequest, 'cluster' | 'namespace' | 'pipeline'>;
  /** Whether the files of a task are still there after Retry. */
  keepsFiles: boolean;
  /** Whether Retry runs the completed steps again. */
  repeatsSteps?: boolean;
  backoff?: Backoff;
  /** How long to wait for the policy's verdict. The task never waits for approvers. Default: 60. */
  policyTimeoutSeconds?: number;
}

interface Context extends Omit<ActionContext<{}>, 'input'> {
  input: ApprovalRequest & { parameters?: JsonObject };
}
type ApprovalResult = { url: string; approved: Approved };

/** Requests the approval once, and returns it if it is granted. Otherwise throws an error that says what to do next. */
export async function obtainApproval(
  options: ApprovalOptions,
  ctx: Context,
): Promise<ApprovalResult> {
  await assertCredentialsKept(ctx, options.auth);
  const workload = await ctx.checkpoint({
    key: 'asking',
    fn: () => createRequest(options, ctx),
  });
  const url = `${buildWorkloadPath(workload)}/gate?attempt=1`;
  const link = `[Open the gate](${url})`;
  const approval = await pollApproval(options, ctx, workload).catch(error => {
    if (hasErrorName(error, 'NotFoundError')) throw error;
    // The request may still be open, so the steps that handle a failure must not run yet.
    throw new UndecidedError(
      `The decision can't be read: ${toClause(
        toError(error).message,
      )}. ${link}. To read it again, ${formatRetryLink(ctx)}`,
    );
  });
  const statusMessage = await humanizeMessage(
    options,
    ctx,
    approval?.message ?? 'The request still needs a decision',
  );
  if (approval?.isHeld && approval.state !== 'Waiting')
    throw new UndecidedError(
      `This task is held. ${toClause(
        statusMessage,
      )}. ${link}. Once that is resolved, ${formatRetryLink(ctx)}`,
    );
  if (!approval || approval.state === 'Waiting')
    throw new UndecidedError(
      `${PHRASES.taskWaits}. ${toClause(
        statusMessage,
      )}. ${link}. After the decision, ${formatRetryLink(ctx)}`,
    );
  if (approval.state !== 'Approved') {
    // The log shows the error without Markdown, and so with its backslashes.
    ctx.logger.info(statusMessage);
    throw new NotAllowedError(
      `${toClause(statusMessage)}. ${link}. To ask again, select Start Over`,
    );
  }
  if (!isDeepStrictEqual(approval.proposal, buildProposal(ctx.input)))
    throw new NotAllowedError(
      `What is approved is not what this step asks now. ${link}. To ask again, select Start Over. A step with "each" can't ask: use one step with several actions`,
    );
  if (approval.actions.length === 0)
    throw new NotAllowedError(
      `The approval leaves out all actions, so nothing is left to do. ${link}`,
    );
  await assertStepsFollow(options, ctx, approval, link);
  // Later steps may pass a whole action to an input that refuses unknown fields.
  const actions = approval.actions.map(({ isEdited: _, ...action }) => action);
  return { url, approved: { ...approval, actions } };
}

/** For dry runs: logs who would decide, and approves everything without creating a request. */
export async function simulateApproval(
  options: ApprovalOptions,
  ctx: Context,
): Promise<ApprovalResult> {
  const request = buildApprovalRequest(options, ctx, {});
  const { name, terms, warnings } = requireValidPreview(
    await options.api.previewApproval(
      request,
      await getRequestOptions(options, ctx),
    ),
  );
  const termsMessage = await humanizeMessage(options, ctx, formatTerms(terms));
  ctx.logger.info(`Nobody is asked in a dry run. ${termsMessage}`);
  [...warnings, ...listAuthorWarnings(ctx.input)].forEach(text =>
    ctx.logger.warn(text),
  );
  const [cluster, namespace] = [request.cluster ?? '', request.namespace ?? ''];
  return {
    url: buildWorkloadPath({ cluster, namespace, name }),
    approved: createDryRunApproval(buildProposal(ctx.input)),
  };
}

/** Idempotent: a repeated call returns the workload of the first request. */
async function createRequest(options: ApprovalOptions, ctx: Context) {
  const { spec } = await options.scaffolder.getTask(
    { taskId: ctx.task.id },
    { credentials: await ctx.getInitiatorCredentials() },
  );
  await assertResumable(ctx, options);
  const { actions } = buildProposal(ctx.input);
  const laterSteps = describeLaterSteps(ctx, spec, actions);
  const request = buildApprovalRequest(
    options,
    ctx,
    spec.parameters,
    laterSteps,
  );
  const requestOptions = await getRequestOptions(options, ctx);
  try {
    const { workload, warnings = [] } = await options.api.requestApproval(
      request,
      requestOptions,
    );
    warnings.forEach(warning => ctx.logger.warn(warning));
    return workload;
  } catch (error) {
    if (!hasErrorName(error, 'ConflictError')) throw error;
    // For example an emergency stop. Retry can still ask, so the steps that handle a failure must not run yet.
    throw new UndecidedError(
      `Approval can't be requested now: ${toClause(
        error.message,
      )}. To try again, ${formatRetryLink(ctx)}`,
    );
  }
}

/** Polls until the request is decided, held, or waiting for approvers. Returns undefined on timeout. */
function pollApproval(
  options: ApprovalOptions,
  ctx: Context,
  workload: WorkloadRef,
) {
  const read = async () => {
    const requestOptions = await getInitiatorOptions(options, ctx);
    const approval = await options.api.getApproval(workload, requestOptions);
    return approval.state === 'Pending' && !approval.isHeld
      ? undefined
      : approval;
  };
  return poll(read, ctx, {
    ...options,
    seconds: options.policyTimeoutSeconds ?? 60,
  });
}

function buildApprovalRequest(
  { defaults }: ApprovalOptions,
  { input, task, templateInfo }: Context,
  answers: JsonObject,
  laterSteps?: LaterSteps,
): ApprovalRequest {
  buildProposal(input);
  const { title, description, actions, questions, mode } = input;
  const { approvers, requiredApprovals, mustInclude } = input;
  return {
    title,
    description,
    actions,
    questions,
    confidence: CONFIDENCE,
    mode,
    approvers,
    requiredApprovals,
    mustInclude,
    timeout: input.timeout,
    cluster: input.cluster ?? defaults.cluster,
    namespace: input.namespace ?? defaults.namespace,
    pipeline: input.pipeline ?? defaults.pipeline,
    origin: {
      task: task.id,
      template: templateInfo?.entityRef ?? '',
      parameters: input.parameters ?? answers,
      ...laterSteps,
    },
  };
}

async function getRequestOptions(options: ApprovalOptions, ctx: Context) {
  const idempotencyKey = createIdempotencyKey('approval', ctx);
  return { ...(await getInitiatorOptions(options, ctx)), idempotencyKey };
}

/** Escapes Markdown and drops the final period, for use inside a sentence. */
function toClause(text: string): string {
  return escapeMarkdown(text.replace(/\.$/, ''));
}

function formatTerms({
  mode,
  approvers = [],
  mustInclude = [],
  requiredApprovals,
}: LaunchPreview['terms']): string {
  return [
    mode === 'Manual' ? 'Needs approval' : 'The policy may auto-approve',
    `approvals: ${requiredApprovals}`,
    `approvers: ${approvers.join(', ')}`,
    ...(mustInclude.length > 0
      ? [`of each of these groups: ${mustInclude.join(', ')}`]
      : []),
  ].join('; ');
}
