import {
  hasRunEnded,
  type AgentWorkload,
  type AgentWorkloadSchedule,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isRecord } from '../../../core/domain/isRecord';
import {
  type Budget,
  combineBudgets,
} from '../../../core/domain/pipeline/budget';
import { computeStanding } from '../../../core/domain/workload/standing';
import type { ClusterStore, ObjectRef } from '../../../core/kube/ClusterStore';
import type { ProvisioningServices } from '../services';
import { summarizeWorkloadTemplate } from '../../schedules';

/** Includes suspended ones. */
export function listPipelineSchedules(
  store: ClusterStore,
  { namespace, name }: ObjectRef,
): AgentWorkloadSchedule[] {
  return store.schedules.cache.list(namespace).filter(schedule => {
    const { pipeline, isClusterWide } = summarizeWorkloadTemplate(schedule);
    return pipeline === name && !isClusterWide;
  });
}

/** Includes approval requests, and runs that wait for a budget or in a batch's queue. */
export function listUnfinishedRuns(
  store: ClusterStore,
  { namespace, name }: ObjectRef,
): AgentWorkload[] {
  return store.workloads.list(namespace).filter(({ spec, status }) => {
    const ref = spec.orchestration.workflowTemplateRef;
    return (
      ref.name === name &&
      ref.kind !== 'ClusterWorkflowTemplate' &&
      !hasRunEnded(computeStanding(status))
    );
  });
}

/** Names of the other templates that run steps of this one. */
export function listCallingTemplates(
  store: ClusterStore,
  { namespace, name }: ObjectRef,
): string[] {
  return store.templates
    .list(namespace)
    .filter(
      ({ metadata, spec }) => metadata.name !== name && refersTo(spec, name),
    )
    .map(({ metadata }) => metadata.name);
}

/** Tasks, hooks and inline templates can all have a reference. */
function refersTo(value: unknown, name: string): boolean {
  if (Array.isArray(value)) return value.some(item => refersTo(item, name));
  if (!isRecord(value)) return false;
  const { templateRef: ref } = value;
  return (
    (isRecord(ref) && ref.name === name && !ref.clusterScope) ||
    refersTo(Object.values(value), name)
  );
}

/** Tells the author of a new pipeline what it takes over. Pruning and kubectl leave schedules and runs behind. */
export async function describeInheritance(
  { retiredPipelines }: ProvisioningServices,
  store: ClusterStore,
  ref: ObjectRef,
  budget: Budget,
): Promise<string[]> {
  const { namespace, name } = ref;
  if (!name || store.templates.get(ref)) return [];
  const retired = await retiredPipelines.get({
    clusterUid: store.clusterUid,
    namespace,
    pipeline: name,
  });
  const limits = Object.entries(combineBudgets(budget, retired?.budget ?? {}))
    .filter(([key, limit]) => limit !== budget[key as keyof Budget])
    .map(([key, limit]) => `${key}: ${limit}`)
    .join(', ');
  const isInUse =
    listPipelineSchedules(store, ref).length > 0 ||
    listUnfinishedRuns(store, ref).length > 0;
  return [
    limits !== '' &&
      `This pipeline inherits the budget of the removed pipeline ${name} (${limits}). The lower of each limit applies until a governor raises it`,
    isInUse &&
      `Schedules or unfinished runs already refer to a pipeline named ${name}, and will use this one. Delete them, or choose another name`,
  ].filter(text => text !== false);
}
