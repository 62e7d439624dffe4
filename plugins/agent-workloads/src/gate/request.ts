import {
  REQUEST_PARAMETERS,
  type AgentWorkloadSpec,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

export function parametersOf({
  spec,
}: Pick<WorkloadDetail, 'spec'>): Record<string, string> | undefined {
  return (spec as Partial<AgentWorkloadSpec>).orchestration?.parameters;
}

/** True if a client has asked, and no agent has run. */
export function isRequest(workload: Pick<WorkloadDetail, 'spec'>): boolean {
  return Boolean(parametersOf(workload)?.[REQUEST_PARAMETERS.digest]);
}
