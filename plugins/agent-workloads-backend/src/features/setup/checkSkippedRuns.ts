import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listSkippedRuns } from '../../core/api/inventory/listSkippedRuns';

/** Warns whoever may see a namespace that its list lacks runs. */
export async function checkSkippedRuns(
  ...args: Parameters<typeof listSkippedRuns>
): Promise<SetupLine[]> {
  return (await listSkippedRuns(...args)).map(({ namespace }) => ({
    what: `${namespace}: Some runs of the last 24 hours weren't recorded`,
    healthy: true,
    warning: true,
    reason:
      'They ended faster than the backend could record them, so nobody was notified of their failures. Runs with a gate are never skipped. Add the busiest templates and CronWorkflows to excludedRuns in agentWorkloads.connectedNamespaces',
  }));
}
