import { readdir } from 'node:fs/promises';
import type { AuthService } from '@backstage/backend-plugin-api';
import type { Config } from '@backstage/config';
import { InputError, NotAllowedError } from '@backstage/errors';
import type {
  ActionContext,
  ScaffolderService,
} from '@backstage/plugin-scaffolder-node';
import { supportsTaskRecovery } from './supportsTaskRecovery';

type Task = Awaited<ReturnType<ScaffolderService['getTask']>>;

/** Secrets that Backstage adds to every task, also after Retry. */
const BUILT_IN_SECRETS = ['backstageToken', '__initiatorCredentials'];

/** Whether the scaffolder keeps the files of a task that has ended. */
export function keepsFiles(config: Config): boolean {
  return (
    (supportsTaskRecovery() &&
      config.has('scaffolder.taskRecovery.workspaceProvider')) ||
    (config.getOptionalBoolean(
      'scaffolder.EXPERIMENTAL_workspaceSerialization',
    ) ??
      false)
  );
}

/**
 * Throws if the task could not continue after an approval, so that the user finds out before approvers are
 * asked, and not days later.
 */
export async function assertResumable(
  ctx: Pick<
    ActionContext<{}>,
    'secrets' | 'user' | 'workspacePath' | 'getInitiatorCredentials'
  >,
  { EXPERIMENTAL_recovery: recovery }: Task['spec'],
  options: { auth: AuthService; keepsFiles: boolean },
): Promise<void> {
  const credentials = await ctx.getInitiatorCredentials();
  if (
    !options.auth.isPrincipal(credentials, 'user') ||
    credentials.principal.userEntityRef !== ctx.user?.ref
  )
    throw new NotAllowedError(
      'Only the person who started this task can ask for the decision, because nobody approves what they asked for themselves. Start the template yourself',
    );
  if (recovery?.EXPERIMENTAL_strategy !== 'startOver')
    throw new InputError(
      "Nobody could continue this task after the decision. Add EXPERIMENTAL_recovery: { EXPERIMENTAL_strategy: startOver } to the template's spec. The task then has the button Retry",
    );
  const secrets = Object.keys(ctx.secrets ?? {}).filter(
    name => !BUILT_IN_SECRETS.includes(name),
  );
  if (secrets.length > 0)
    throw new InputError(
      `The form has secrets (${secrets.join(
        ', ',
      )}). Backstage deletes them while the task waits for approval, and does not ask again. Use scaffolder.defaultEnvironment.secrets in app-config.yaml instead`,
    );
  if (!options.keepsFiles && (await readdir(ctx.workspacePath)).length > 0)
    throw new InputError(
      'Steps before this one wrote files, and Backstage deletes them while the task waits for approval. Move this step before them, or set scaffolder.taskRecovery.workspaceProvider (Backstage 1.55 or later)',
    );
}
