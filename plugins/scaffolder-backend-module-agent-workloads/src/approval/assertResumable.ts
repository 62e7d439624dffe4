import { readdir } from 'node:fs/promises';
import type { AuthService } from '@backstage/backend-plugin-api';
import type { Config } from '@backstage/config';
import { InputError, NotAllowedError } from '@backstage/errors';
import type { ActionContext } from '@backstage/plugin-scaffolder-node';
import { UndecidedError } from '../support';
import { formatRetryLink } from './formatRetryLink';
import { supportsTaskRecovery } from './supportsTaskRecovery';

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

/**
 * Before 1.55, Backstage keeps a running task's credentials only if its template has `EXPERIMENTAL_recovery`, but
 * `scaffolder.EXPERIMENTAL_recoverTasks` restarts every task after a crash. Retry brings new credentials.
 */
export async function assertCredentialsKept(
  ctx: Pick<ActionContext<{}>, 'task' | 'user' | 'getInitiatorCredentials'>,
  auth: AuthService,
): Promise<void> {
  const credentials = await ctx.getInitiatorCredentials();
  if (ctx.user?.ref && auth.isPrincipal(credentials, 'none'))
    throw new UndecidedError(
      `This task has no credentials, which happens if Backstage restarts it after a crash. To continue, ${formatRetryLink(
        ctx,
      )}`,
    );
}
