import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Person } from '../../core/api/workloads/CallerResolver';
import type { ApprovalsConfig } from '../../core/config/approvalsConfig';
import { findQuorumWarning } from '../../core/domain/gate/quorumWarnings';
import type { ApprovalFloor } from '../../core/domain/pipeline/floor';

/** Without a key, the pages just don't offer the download. */
export function checkSigning(hasKey: boolean): SetupLine {
  if (hasKey) return { what: 'Decisions have signed records', healthy: true };
  return {
    what: 'Decisions have no signed records',
    healthy: true,
    warning: true,
    reason:
      'No signing key is configured, so auditors can’t verify a decision outside Backstage. Set agentWorkloads.signing. See docs/how-to/audit-decisions.md',
  };
}

/** Without a required claim, the token of an approver's MCP client can't be told from the approver's own. */
export function checkOAuthClaim({
  isOAuthEnabled,
  requiredClaim,
}: ApprovalsConfig): SetupLine[] {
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

/** Only a token shows whether a sign-in resolver that is written in code adds the claim. */
export function checkSignInClaim(person: Person | undefined): SetupLine[] {
  if (!person?.missingClaim) return [];
  return [
    {
      what: 'Your token has the claim that decisions need',
      healthy: false,
      reason: `It lacks "${person.missingClaim}", which agentWorkloads.approvals.requiredClaim requires. If signing in again doesn’t help, add the claim in your sign-in resolver. See docs/how-to/connect-an-ai-tool.md`,
    },
  ];
}

export function checkApprovalFloor(floor: ApprovalFloor): SetupLine[] {
  const what = findQuorumWarning(
    floor,
    'set agentWorkloads.approvalFloor.mode to Manual',
  );
  return what ? [{ what, healthy: true, warning: true }] : [];
}
