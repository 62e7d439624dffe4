import { NotAllowedError } from '@backstage/errors';
import type { ActionContext } from '@backstage/plugin-scaffolder-node';
import type {
  Approval,
  ProposedAction,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { escapeMarkdown } from './escapeMarkdown';
import { judgeEdit, listEditedParameters } from './judgeEdit';
import { judgeExclusion } from './judgeExclusion';
import { readTaskSpec, type TaskReader } from './readSteps';
import { StepPredictor } from './StepPredictor';

type Context = Pick<ActionContext<{}>, 'task' | 'step' | 'logger'>;

/**
 * Throws if the later steps would do more than was approved, and logs where they might. The gate protects only the
 * actions that allow no change at all, the policy can deny any action, and requests from earlier versions don't say
 * which ones are required.
 */
export async function assertStepsFollow(
  options: TaskReader,
  ctx: Context,
  {
    proposal,
    actions,
    answers,
  }: Pick<Approval, 'proposal' | 'actions' | 'answers'>,
  gateLink: string,
): Promise<void> {
  const approved = new Map(actions.map(action => [action.id, action]));
  const all = proposal?.actions ?? [];
  // The backend runs an action with `use` itself, and only as it was approved.
  const changed = all.filter(
    ({ id, use }) => !use && (!approved.has(id) || approved.get(id)?.isEdited),
  );
  if (changed.length === 0) return;
  const predictor = new StepPredictor(
    await readTaskSpec(options, ctx),
    ctx.step?.id,
  );
  const proposed = predictor.predict({ actions: all, answers });
  const decided = predictor.predict({ actions, answers });
  const refuse = ({ title }: ProposedAction, problem: string, fix: string) =>
    new NotAllowedError(
      `“${escapeMarkdown(
        title,
      )}” was ${problem}, so the task stops here. ${gateLink}. To ask again, select Start Over. To allow a partial approval, ${fix}`,
    );

  const checkExclusion = (action: ProposedAction): string[] => {
    const { unguarded, isNoticed, warnings } = judgeExclusion(
      action,
      decided,
      proposed,
    );
    const guard = `\`if: \${{ ${formatReference(ctx, action)} }}\``;
    const [step] = unguarded;
    if (step)
      throw refuse(
        action,
        `denied or excluded, but the step ${escapeMarkdown(step.stepId)} ${
          step.runs === 'yes' ? 'would' : 'could'
        } still run`,
        `add ${guard} to that step. If it has a condition, append that with \`and\``,
      );
    if (!isNoticed)
      throw refuse(
        action,
        'denied or excluded, but this template can only run it as proposed',
        `add ${guard} to each step that carries it out`,
      );
    return warnings;
  };
  const checkEdit = (action: ProposedAction): string[] => {
    const edited = listEditedParameters(
      action.parameters ?? {},
      approved.get(action.id)?.parameters ?? {},
    );
    const { isRead, warnings } = judgeEdit(action, edited, decided);
    if (!isRead)
      throw refuse(
        action,
        'edited, but this template would ignore the edit',
        `a later step must read \`${formatReference(ctx, action)}.parameters\``,
      );
    return warnings;
  };

  const warnings = changed.flatMap(action =>
    approved.has(action.id) ? checkEdit(action) : checkExclusion(action),
  );
  // After Retry, the task's log no longer shows the warnings from before the request.
  new Set([...predictor.listSyntaxWarnings(), ...warnings]).forEach(warning =>
    ctx.logger.warn(warning),
  );
}

function formatReference({ step }: Context, { id }: ProposedAction): string {
  const lookup = (key = '') =>
    /^[a-z_]\w*$/i.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`;
  return `steps${lookup(step?.id)}.output.actions${lookup(id)}`;
}
