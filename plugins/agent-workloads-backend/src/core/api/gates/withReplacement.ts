import type {
  AgentWorkload,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Returns the ID of the batch that has replaced a workload. */
export type ReplacementSource = (
  workload: AgentWorkload,
) => Promise<string | undefined>;

/** Marks the waiting gates of a workload that was replaced, but not stopped. */
export async function withReplacement(
  { replacementSources }: { replacementSources: readonly ReplacementSource[] },
  workload: AgentWorkload,
  detail: WorkloadDetail,
): Promise<WorkloadDetail> {
  if (!detail.gateHistory.some(({ state }) => state === 'Waiting'))
    return detail;
  const found = await Promise.all(
    replacementSources.map(source => source(workload)),
  );
  const replacedByBatch = found.find(Boolean);
  if (!replacedByBatch) return detail;
  const gateHistory = detail.gateHistory.map(gate =>
    gate.state === 'Waiting' ? { ...gate, replacedByBatch } : gate,
  );
  return { ...detail, gateHistory };
}
