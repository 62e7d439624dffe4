import type { Config } from '@backstage/config';
import type { ActionContext } from '@backstage/plugin-scaffolder-node';
import { UndecidedError } from '../support';
import { escapeMarkdown } from './escapeMarkdown';
import { readSteps, type TaskReader } from './readSteps';

/** Whether the config lets Retry run a task's completed steps again. Reads the settings as the scaffolder does. */
export function repeatsSteps(config: Config): boolean {
  return !(
    config.getOptionalBoolean('scaffolder.taskRecovery.enabled') ??
    config.getOptionalBoolean('scaffolder.EXPERIMENTAL_recoverTasks')
  );
}

/**
 * Names the steps that Retry repeats, in the log and in the message of a paused task. An action can't make Backstage skip
 * them, and refusing to pause would break templates whose steps are safe to repeat.
 */
export async function withRepeatWarning(
  options: TaskReader & { repeatsSteps?: boolean },
  ctx: Pick<ActionContext<{}>, 'task' | 'step' | 'logger'>,
  pause: UndecidedError,
): Promise<UndecidedError> {
  if (!options.repeatsSteps) return pause;
  const names = await readSteps(options, ctx).then(
    steps => {
      const index = steps.findIndex(({ id }) => id === ctx.step?.id);
      return steps
        .filter(
          ({ action }, at) =>
            at < index && action !== 'agent-workload:approval',
        )
        .map(({ id, name }) => `“${name || id}”`)
        .join(', ');
    },
    () => 'all earlier steps',
  );
  if (!names) return pause;
  const warning = `Retry runs ${names} again, because task recovery is off. If that isn't safe, don't select Retry. To prevent this in new tasks, set scaffolder.taskRecovery.enabled to true in app-config.yaml (Backstage 1.55 or later)`;
  ctx.logger.warn(warning);
  return new UndecidedError(`${pause.message}. ${escapeMarkdown(warning)}`);
}
