import {
  type AgentWorkload,
  agentWorkloadReadPermission,
  type AgentWorkloadSchedule,
  type PipelineRemoval,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ServiceUnavailableError } from '@backstage/errors';
import type { WorkloadResource } from '../../../core/api/permissions/resource';
import type { AllowedWorkloads } from '../../../core/api/permissions/WorkloadPermissions';
import type { ClusterStore } from '../../../core/kube/ClusterStore';
import { requireNamespace } from '../../../core/kube/namespaces/requireNamespace';
import type { CallContext } from '../../../core/api/callers/CallerResolver';
import type { ProvisioningServices } from '../services';
import { summarizeWorkloadTemplate, toLiveSchedule } from '../../schedules';

const MAX_LISTED_DEPENDENTS = 50;

type Dependents = PipelineRemoval['runs'];
type Details = Omit<Dependents['items'][number], 'name'>;
export type DependentSchedule = Omit<Details, 'objective'> & {
  schedule: AgentWorkloadSchedule;
};

/** Shows those of a pipeline's cached runs and schedules that the caller may read. Throws if the caches may lack some. */
export async function toDependentViews(
  {
    permissions,
    credentials,
    liveWorkloads,
    sealer,
  }: CallContext<ProvisioningServices>,
  store: ClusterStore,
  namespace: string,
  dependents: {
    runs: readonly AgentWorkload[];
    schedules: readonly DependentSchedule[];
  },
): Promise<Record<'runs' | 'schedules', Dependents>> {
  requireNamespace(store, namespace, 'read');
  if (!store.resolve(namespace, ['schedules']).isListed)
    throw new ServiceUnavailableError(
      `Can't read the schedules in ${namespace}, so it's unknown what uses the pipeline. Check the Setup page, and try again`,
    );
  const { readable } = await permissions.authorize(credentials, {
    readable: agentWorkloadReadPermission,
  });
  const schedules = dependents.schedules.map(({ schedule, ...details }) => ({
    resource: toLiveSchedule(sealer, store, schedule).resource,
    objective: summarizeWorkloadTemplate(schedule).objective,
    ...details,
  }));
  const runs = dependents.runs.map(workload => {
    const { resource, spec } = liveWorkloads.getSnapshot(store, workload);
    return { resource, objective: spec.objective };
  });
  return {
    schedules: listReadable(schedules, readable),
    runs: listReadable(runs, readable),
  };
}

function listReadable(
  dependents: ReadonlyArray<Details & { resource: WorkloadResource }>,
  readable: AllowedWorkloads,
): Dependents {
  const items = dependents
    .filter(({ resource }) => readable.includes(resource))
    .map(({ resource, ...details }) => ({ name: resource.name, ...details }))
    .sort((a, b) => a.name.localeCompare(b.name))
    .slice(0, MAX_LISTED_DEPENDENTS);
  return { items, hasMore: items.length < dependents.length };
}
