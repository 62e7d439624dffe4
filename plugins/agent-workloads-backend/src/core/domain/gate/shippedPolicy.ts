import type { GatePolicyReport } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';

/**
 * The shipped policy changes with an update of the portal, and nobody decided that for the gates that wait. So each gate
 * keeps the revision that judged it first. Older gates have only that of the last verdict, which includes the settings.
 */
export function getInitialPolicyRevision(
  before: Pick<GatePolicyReport, 'shipped' | 'revision'> = {},
  { shipped, revision }: Pick<PolicyVerdict, 'shipped' | 'revision'> = {},
): string | undefined {
  if (before.shipped !== undefined) return before.shipped;
  const [last] = before.revision?.split(' ') ?? [];
  return last === undefined || last === revision ? shipped : last;
}
