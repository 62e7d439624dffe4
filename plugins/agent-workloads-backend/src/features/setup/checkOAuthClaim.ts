import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ApprovalsConfig } from '../../core';

export type OAuthSettings = Pick<
  ApprovalsConfig,
  'isOAuthEnabled' | 'requiredClaim'
>;

/** Without a required claim, the token of an approver's MCP client can't be told from the approver's own. */
export function checkOAuthClaim({
  isOAuthEnabled,
  requiredClaim,
}: OAuthSettings): SetupLine[] {
  if (!isOAuthEnabled) return [];
  const what = 'MCP clients that sign in with OAuth can’t decide';
  if (requiredClaim) return [{ what, healthy: true }];
  return [
    {
      what,
      healthy: false,
      reason:
        'OAuth sign-in is on, so an approver’s MCP client can decide at gates with its token. Add a claim in your sign-in resolver, and set agentWorkloads.approvals.requiredClaim to its name. See docs/how-to/connect-an-ai-tool.md',
    },
  ];
}
