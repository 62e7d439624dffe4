import type { AuthService } from '@backstage/backend-plugin-api';
import type { ActionContext } from '@backstage/plugin-scaffolder-node';
import {
  PLUGIN_ID,
  type AgentWorkloadsApi,
  type RequestOptions,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** What actions need to call the backend plugin. */
export interface BackendOptions {
  api: AgentWorkloadsApi;
  auth: AuthService;
}

/**
 * Options for a request on behalf of the user who started the task. Get them for each request, because tokens expire
 * while a task waits.
 */
export async function getInitiatorOptions(
  { auth }: Pick<BackendOptions, 'auth'>,
  ctx: Pick<ActionContext<{}>, 'getInitiatorCredentials' | 'signal'>,
): Promise<RequestOptions> {
  const { token } = await auth.getPluginRequestToken({
    onBehalfOf: await ctx.getInitiatorCredentials(),
    targetPluginId: PLUGIN_ID,
  });
  return { token, signal: ctx.signal };
}

/**
 * Like `getInitiatorOptions`, but with the user's own token if they started the task themselves. Only that token shows the
 * backend that a person, and not an MCP client, governs a pipeline or raises a budget.
 */
export async function getDirectUserOptions(
  backend: Pick<BackendOptions, 'auth'>,
  ctx: Parameters<typeof getInitiatorOptions>[1],
): Promise<RequestOptions> {
  const credentials = await ctx.getInitiatorCredentials();
  const token = 'token' in credentials ? credentials.token : undefined;
  return typeof token === 'string' &&
    backend.auth.isPrincipal(credentials, 'user') &&
    !credentials.principal.actor
    ? { token, signal: ctx.signal }
    : getInitiatorOptions(backend, ctx);
}
