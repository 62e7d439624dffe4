import { isDeepStrictEqual } from 'node:util';
import {
  ConflictError,
  NotAllowedError,
  NotFoundError,
  toError,
} from '@backstage/errors';
import type {
  ActionContext,
  ScaffolderService,
} from '@backstage/plugin-scaffolder-node';
import type { JsonObject } from '@backstage/types';
import type {
  ApprovalRequest,
  LaunchPreview,
  WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { keyOf, withoutProblems, workloadPath } from '../actions/launch';
import {
  asInitiator,
  poll,
  readable,
  UndecidedError,
  type Pace,
  type People,
  type Portal,
} from '../support';
import {
  findActionReferences,
  type ActionReferences,
} from './actionReferences';
import { assertContinues } from './assertContinues';
import { assertStepsFollow, warnAboutWholeOutput } from './assertStepsFollow';
import { exampleApproval, type Approved } from './decision';
import { markdownText } from './markdownText';
import { CONFIDENCE, notesOn, proposalOf } from './request';

/** What the step needs of the portal. */
export interface ApprovalOptions extends Portal, People {
  scaffolder: Pick<ScaffolderService, 'getTask'>;
  /** The place in the scaffolder's config. */
  place: Pick<ApprovalRequest, 'cluster' | 'namespace' | 'pipeline'>;
  /** Whether the files of a task are still there after Retry. */
  keepsFiles: boolean;
  /** Whether Retry runs the completed steps again. */
  repeatsSteps?: boolean;
  pace?: Pace;
  /** Seconds that the policy has. People need longer, and the task does not wait for them. */
  patience?: number;
}

interface Context extends Omit<ActionContext<{}>, 'input'> {
  input: ApprovalRequest & { parameters?: JsonObject };
}
type Decided = { url: string; approved: Approved };

const THREE_DAYS = 3 * 24 * 60 * 60;

/** Throws if there is no approval, and says what people can do. */
export async function decide(
  options: ApprovalOptions,
  ctx: Context,
): Promise<Decided> {
  const workload = await ctx.checkpoint({
    key: 'asking',
    fn: () => ask(options, ctx),
  });
  const url = `${workloadPath(workload)}/gate?attempt=1`;
  const link = `[Open the gate](${url})`;
  const approval = await follow(options, ctx, workload).catch(error => {
    if (NotFoundError.is(error)) throw error;
    // The request may still be open, so the steps that handle a failure must not run yet.
    throw new UndecidedError(
      `The decision can't be read: ${withoutPoint(
        toError(error).message,
      )}. ${link}. To read it again, select Retry here`,
    );
  });
  const said = await readable(options, ctx, approval?.message ?? 'a decision');
  if (approval?.isHeld && approval.state !== 'Waiting')
    throw new UndecidedError(
      `This task is held. ${withoutPoint(
        said,
      )}. ${link}. Once that is resolved, select Retry here`,
    );
  // The message is either what is missing ("1 approval from …"), or a sentence about a problem or a denial.
  const waits = /^[A-Z]/.test(said) ? 'waits.' : 'waits for';
  if (!approval || approval.state === 'Waiting')
    throw new UndecidedError(
      `This task ${waits} ${withoutPoint(
        said,
      )}. ${link}. After the decision, select Retry here`,
    );
  if (approval.state !== 'Approved') {
    // The log shows the error without Markdown, and so with its backslashes.
    ctx.logger.info(said);
    throw new NotAllowedError(
      `${withoutPoint(said)}. ${link}. To ask again, select Start Over`,
    );
  }
  if (!isDeepStrictEqual(approval.proposal, proposalOf(ctx.input)))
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

/** Says who would decide, and approves everything. Creates nothing. */
export async function rehearse(
  options: ApprovalOptions,
  ctx: Context,
): Promise<Decided> {
  const request = requestOf(options, ctx, {});
  const { name, terms, warnings } = withoutProblems(
    await options.api.previewApproval(request, await callOf(options, ctx)),
  );
  const termsForPeople = await readable(options, ctx, termsText(terms));
  ctx.logger.info(`Nobody is asked in a dry run. ${termsForPeople}`);
  [...warnings, ...notesOn(ctx.input)].forEach(text => ctx.logger.warn(text));
  const [cluster, namespace] = [request.cluster ?? '', request.namespace ?? ''];
  return {
    url: workloadPath({ cluster, namespace, name }),
    approved: exampleApproval(proposalOf(ctx.input)),
  };
}

/** A repeated call finds the request of the first one. */
async function ask(options: ApprovalOptions, ctx: Context) {
  const { spec } = await options.scaffolder.getTask(
    { taskId: ctx.task.id },
    { credentials: await ctx.getInitiatorCredentials() },
  );
  await assertContinues(ctx, spec, options);
  const { actions } = proposalOf(ctx.input);
  const references = findActionReferences(spec.steps, ctx.step?.id, actions);
  warnAboutWholeOutput(ctx, references);
  const request = requestOf(options, ctx, spec.parameters, references);
  const call = await callOf(options, ctx);
  try {
    const { workload, warnings = [] } = await options.api.requestApproval(
      request,
      call,
    );
    warnings.forEach(warning => ctx.logger.warn(warning));
    return workload;
  } catch (error) {
    if (!ConflictError.is(error)) throw error;
    // For example an emergency stop. Retry can still ask, so the steps that handle a failure must not run yet.
    throw new UndecidedError(
      `Approval can't be requested now: ${withoutPoint(
        error.message,
      )}. To try again, select Retry here`,
    );
  }
}

/** How the request stands as soon as only people can change it. Undefined if that takes too long. */
function follow(options: ApprovalOptions, ctx: Context, workload: WorkloadRef) {
  const read = async () => {
    const call = await asInitiator(options, ctx);
    const approval = await options.api.getApproval(workload, call);
    return approval.state === 'Pending' && !approval.isHeld
      ? undefined
      : approval;
  };
  return poll(read, ctx, { ...options, seconds: options.patience ?? 60 });
}

function requestOf(
  { place }: ApprovalOptions,
  { input, task, templateInfo }: Context,
  answers: JsonObject,
  references?: ActionReferences,
): ApprovalRequest {
  proposalOf(input);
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
    timeout: input.timeout ?? THREE_DAYS,
    cluster: input.cluster ?? place.cluster,
    namespace: input.namespace ?? place.namespace,
    pipeline: input.pipeline ?? place.pipeline,
    origin: {
      task: task.id,
      template: templateInfo?.entityRef ?? '',
      parameters: input.parameters ?? answers,
      requiredActions: references && listUnchangeable(references),
      readsWholeOutput: references && references.wholeOutputSteps.length > 0,
    },
  };
}

/** The gate refuses both the exclusion and the edit of these actions. One without a schema can't be edited anyway. */
function listUnchangeable({ required, unguarded }: ActionReferences): string[] {
  const uneditable = unguarded
    .map(({ action }) => action)
    .filter(({ schema }) => !schema);
  return [...required, ...uneditable].map(({ id }) => id);
}

async function callOf(options: ApprovalOptions, ctx: Context) {
  const idempotencyKey = keyOf('approval', ctx);
  return { ...(await asInitiator(options, ctx)), idempotencyKey };
}

/** For a text in the middle of a message. */
function withoutPoint(text: string): string {
  return markdownText(text.replace(/\.$/, ''));
}

function termsText({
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
