import type { AuthService } from '@backstage/backend-plugin-api';
import type { ActionContext } from '@backstage/plugin-scaffolder-node';
import {
  PLUGIN_ID,
  type AgentWorkloadsApi,
  type RequestOptions,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** What actions need to call the portal's backend. */
export interface Portal {
  api: AgentWorkloadsApi;
  auth: AuthService;
}

/**
 * Options for a request on behalf of the user who started the task. Get them for each request, because tokens expire
 * while a task waits.
 */
export async function asInitiator(
  { auth }: Pick<Portal, 'auth'>,
  ctx: Pick<ActionContext<{}>, 'getInitiatorCredentials' | 'signal'>,
): Promise<RequestOptions> {
  const { token } = await auth.getPluginRequestToken({
    onBehalfOf: await ctx.getInitiatorCredentials(),
    targetPluginId: PLUGIN_ID,
  });
  return { token, signal: ctx.signal };
}

/**
 * Like `asInitiator`, but with the user's own token if they started the task themselves. Only that token shows the
 * backend that a person, and no MCP client, raises a budget.
 */
export async function asInitiatorInPerson(
  portal: Pick<Portal, 'auth'>,
  ctx: Parameters<typeof asInitiator>[1],
): Promise<RequestOptions> {
  const credentials = await ctx.getInitiatorCredentials();
  const token = 'token' in credentials ? credentials.token : undefined;
  return typeof token === 'string' &&
    portal.auth.isPrincipal(credentials, 'user') &&
    !credentials.principal.actor
    ? { token, signal: ctx.signal }
    : asInitiator(portal, ctx);
}
