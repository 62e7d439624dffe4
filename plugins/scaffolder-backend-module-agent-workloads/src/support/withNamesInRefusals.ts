import { isError } from '@backstage/errors';
import type { ScaffolderActionsExtensionPoint } from '@backstage/plugin-scaffolder-node';
import { type CatalogOptions, humanizeMessage } from './displayNames';

type Action = Parameters<ScaffolderActionsExtensionPoint['addActions']>[0];

/** Other errors quote refs that the user has to correct. */
const REFUSALS = ['ConflictError', 'NotAllowedError'];

/** Makes an action's refusals name people and groups instead of their entity refs. */
export function withNamesInRefusals(
  options: CatalogOptions,
  action: Action,
): Action {
  const handler: Action['handler'] = ctx =>
    action.handler(ctx).catch(async error => {
      if (isError(error) && REFUSALS.includes(error.name)) {
        error.message = await humanizeMessage(options, ctx, error.message);
        // The task log prints the stack.
        error.stack = `${error.name}: ${error.message}`;
      }
      throw error;
    });
  return { ...action, handler };
}
