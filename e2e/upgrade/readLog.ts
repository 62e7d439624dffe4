import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Person } from '../Person';

export async function readLog(
  { client }: Person,
  workload: WorkloadRef,
  step: string,
  attempt = 1,
): Promise<string> {
  const { nodes } = await client.getAttempt(workload, attempt);
  const nodeId = nodes.find(node => node.displayName === step)?.id ?? '';
  return (await client.downloadLog({ workload, attempt, nodeId })).text();
}
