import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';

const REASON = {
  code: 'team-restored',
  message:
    "An auto-approval rule matches, but the database was lost or restored today, so it is unknown how much of today's limit is left.",
};

/**
 * The platform's verdict without the permission for team rules, and with the reason for each action that they would
 * have auto-approved.
 */
export function pauseTeamRules(
  { teamsMayOverrule: _frame, ...platform }: PolicyVerdict,
  actionIds: readonly string[],
): PolicyVerdict {
  const held = actionIds.map(id => ({
    id,
    verdict: 'review' as const,
    reasons: [REASON],
  }));
  return { ...platform, actions: [...held, ...(platform.actions ?? [])] };
}
