import {
  REQUEST_PARAMETERS,
  requestInParts,
  type AgentWorkloadSpec,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

export function getSpecParameters({
  spec,
}: Pick<WorkloadDetail, 'spec'>): Record<string, string> | undefined {
  return (spec as Partial<AgentWorkloadSpec>).orchestration?.parameters;
}

/** True if the workload is a client's approval request instead of an agent run. */
export function isRequest(workload: Pick<WorkloadDetail, 'spec'>): boolean {
  return Boolean(getSpecParameters(workload)?.[REQUEST_PARAMETERS.digest]);
}

/** The parameters that the run was launched with, without those that only carry a request. */
export function getLaunchParameters(
  workload: Pick<WorkloadDetail, 'spec'>,
): Array<[name: string, value: string]> {
  const parameters = getSpecParameters(workload) ?? {};
  const internal: string[] = Object.values(REQUEST_PARAMETERS);
  const hasParts = requestInParts(parameters) !== undefined;
  return Object.entries(parameters).filter(
    ([name]) =>
      !internal.includes(name) && !(hasParts && /^request_\d\d$/.test(name)),
  );
}
