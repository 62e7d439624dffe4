import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Person } from '../../core/api/callers/CallerResolver';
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

/** With OAuth, only `requiredClaim: false` leaves the config without a claim. */
export function checkOAuthClaim({
  isOAuthEnabled,
  requiredClaim,
}: ApprovalsConfig): SetupLine[] {
  if (!isOAuthEnabled) return [];
  if (requiredClaim)
    return [
      {
        what: 'MCP clients that sign in with OAuth can’t decide',
        healthy: true,
      },
    ];
  return [
    {
      what: 'MCP clients that sign in with OAuth can decide',
      healthy: true,
      warning: true,
      reason:
        'agentWorkloads.approvals.requiredClaim is false, so a client can approve, govern and change policies in its user’s name. To prevent that, see docs/how-to/connect-an-ai-tool.md',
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
      reason: `It lacks "${person.missingClaim}", which tells people from MCP clients, so you can’t approve, govern or change policies. If signing in again doesn’t help, an administrator must wrap the sign-in provider in withInteractiveClaim, or add the claim in its resolver. See docs/how-to/connect-an-ai-tool.md`,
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
