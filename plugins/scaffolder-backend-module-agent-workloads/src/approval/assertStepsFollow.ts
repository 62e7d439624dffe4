import { NotAllowedError } from '@backstage/errors';
import type { ActionContext } from '@backstage/plugin-scaffolder-node';
import type {
  Approval,
  ProposedAction,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  findActionReferences,
  type ActionReferences,
} from './actionReferences';
import { escapeMarkdown } from './escapeMarkdown';
import { readSteps, type TaskReader } from './readSteps';

type Context = Pick<ActionContext<{}>, 'task' | 'step' | 'logger'>;

/**
 * Throws if the later steps would do more than was approved. The gate protects only the actions that allow no change at
 * all, the policy can deny any action, and requests from earlier versions don't say which ones are required.
 */
export async function assertStepsFollow(
  options: TaskReader,
  ctx: Context,
  { proposal, actions }: Pick<Approval, 'proposal' | 'actions'>,
  gateLink: string,
): Promise<void> {
  const approved = new Map(actions.map(action => [action.id, action]));
  const changed = (proposal?.actions ?? []).filter(
    ({ id }) => !approved.has(id) || approved.get(id)?.isEdited,
  );
  if (changed.length === 0) return;
  const steps = await readSteps(options, ctx);
  const references = findActionReferences(steps, ctx.step?.id, changed);
  warnAboutWholeOutput(ctx, references);
  const refuse = ({ title }: ProposedAction, problem: string, fix: string) =>
    new NotAllowedError(
      `“${escapeMarkdown(
        title,
      )}” was ${problem}, so the task stops here. ${gateLink}. To ask again, select Start Over. To allow a partial approval, ${fix}`,
    );
  const [required] = references.required;
  if (required) {
    const change = approved.has(required.id) ? 'edited' : 'denied or excluded';
    throw refuse(
      required,
      `${change}, but this template can only run it as proposed`,
      `a later step must refer to \`${formatReference(ctx, required)}\``,
    );
  }
  const unguarded = references.unguarded.find(
    ({ action }) => !approved.has(action.id),
  );
  if (unguarded) {
    const { action, stepId } = unguarded;
    throw refuse(
      action,
      `denied or excluded, but the step ${escapeMarkdown(
        stepId,
      )} would still run`,
      `add \`if: \${{ ${formatReference(ctx, action)} }}\` to that step`,
    );
  }
  const unread = references.unread.find(({ id }) => approved.has(id));
  if (unread)
    throw refuse(
      unread,
      'edited, but this template would ignore the edit',
      `a later step must read \`${formatReference(ctx, unread)}.parameters\``,
    );
}

export function warnAboutWholeOutput(
  { logger }: Pick<Context, 'logger'>,
  { wholeOutputSteps }: ActionReferences,
): void {
  for (const id of wholeOutputSteps)
    logger.warn(
      `The step ${id} reads the whole output of the approval, which counts as a reference to every action. Make sure that the template runs only the actions in that output, with their approved parameters`,
    );
}

function formatReference({ step }: Context, { id }: ProposedAction): string {
  const lookup = (key = '') =>
    /^[a-z_]\w*$/i.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`;
  return `steps${lookup(step?.id)}.output.actions${lookup(id)}`;
}
