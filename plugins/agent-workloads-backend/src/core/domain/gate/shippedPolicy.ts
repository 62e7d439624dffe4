import type { GatePolicyReport } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';

/**
 * The shipped policy changes with a plugin upgrade, which nobody decided for the gates that are already waiting. So
 * each gate keeps the revision that first evaluated it. Older gates have only the revision of the last verdict, which
 * includes the settings.
 */
export function getInitialPolicyRevision(
  before: Pick<GatePolicyReport, 'shipped' | 'revision'> = {},
  { shipped, revision }: Pick<PolicyVerdict, 'shipped' | 'revision'> = {},
): string | undefined {
  if (before.shipped !== undefined) return before.shipped;
  const [last] = before.revision?.split(' ') ?? [];
  return last === undefined || last === revision ? shipped : last;
}
