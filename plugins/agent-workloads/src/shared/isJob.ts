import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** True for a run of a team's own Argo workflow in a connected namespace, wherever it was started. */
export function isJob({
  connection,
  external,
}: Pick<WorkloadSummary, 'connection' | 'external'>): boolean {
  return Boolean(connection ?? external);
}
