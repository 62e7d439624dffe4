import type {
  AgentWorkloadSchedule,
  AgentWorkloadSpec,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkflowTemplate } from '../../core/domain/argo/types';
import {
  checkConnectedParameters,
  checkConnectedSpec,
  checkConnectedTemplate,
} from '../../core/domain/pipeline/connected/preflightConnected';
import { checkParameters } from '../../core/domain/pipeline/preflightParameters';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import {
  createTemplateLookup,
  findEnvironment,
} from '../../core/kube/templates';
import { summarizeWorkloadTemplate } from './LiveSchedule';

/** Why the values of a schedule do not fit this version of its pipeline. */
export function findParameterProblem(
  { metadata, spec }: AgentWorkloadSchedule,
  template: WorkflowTemplate,
  store: ClusterStore,
): string | undefined {
  const environment = findEnvironment(store, metadata.namespace)?.data;
  const workload = {
    metadata,
    spec: spec.workloadTemplate.spec as AgentWorkloadSpec,
  };
  // The API server doesn't validate a schedule's workload, and YAML reads `true` and `5` as other types.
  const [unquoted] =
    Object.entries(workload.spec.orchestration.parameters ?? {}).find(
      ([, value]) => typeof value !== 'string',
    ) ?? [];
  if (unquoted) return `${unquoted} must be a string. Put its value in quotes`;
  const connection = getConnection(store, metadata.namespace);
  const [problem] = connection
    ? [
        ...checkConnectedSpec(connection, {
          ...workload.spec,
          owner: connection.owner,
        }),
        ...checkConnectedTemplate(connection, template),
        ...checkConnectedParameters(
          connection,
          template,
          createTemplateLookup(store, metadata.namespace),
          workload.spec.orchestration.parameters,
        ),
      ]
    : checkParameters({ workload, template, environment });
  return problem?.message;
}

/** Describes the active schedules that a new version of their pipeline would break. */
export function describeBrokenSchedules(
  template: WorkflowTemplate,
  namespace: string,
  store: ClusterStore,
): string[] {
  return store.schedules.cache
    .list(namespace)
    .filter(
      schedule =>
        !schedule.spec.suspend &&
        summarizeWorkloadTemplate(schedule).pipeline === template.metadata.name,
    )
    .flatMap(schedule => {
      const problem = findParameterProblem(schedule, template, store);
      return problem
        ? `The schedule ${schedule.metadata.name} can't launch this version: ${problem}. Change the schedule`
        : [];
    });
}
