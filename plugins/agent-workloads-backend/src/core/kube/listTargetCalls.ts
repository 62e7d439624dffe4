import type { Workflow } from '../domain/argo/types';
import {
  describeUnknownCalls,
  listRunCalls,
  type TemplateName,
} from '../domain/run/calls/listRunCalls';
import type { StopTarget, TargetCalls } from '../domain/workload/storedStops';
import type { ClusterStore } from './ClusterStore';
import { getCachedWorkflow } from './getCachedWorkflow';
import {
  createTemplateLookup,
  findPipelineTemplate,
  getClusterTemplates,
} from './templates';

/** The templates that a stop's target may call, from the caches. */
export function listTargetCalls(
  store: ClusterStore,
  target: StopTarget,
): TargetCalls {
  const { namespace } = target;
  const lookup = createTemplateLookup(store, namespace);
  const all = listTargetRuns(store, target).map(run => {
    const calls = listRunCalls(run, lookup);
    const unread = calls.unread.filter(ref => mayExist(store, namespace, ref));
    return { ...calls, unread };
  });
  return {
    names: all.flatMap(({ references }) => references.map(({ name }) => name)),
    doubt: all.map(describeUnknownCalls).find(Boolean),
  };
}

/** A run that has ended can be retried with Argo's copies, or run again with today's templates. */
function listTargetRuns(
  store: ClusterStore,
  { namespace, pipeline, workload, workflow }: StopTarget,
): Array<Pick<Workflow, 'spec' | 'status'>> {
  if (workflow) return [workflow];
  const cached = workload && getCachedWorkflow(store, workload);
  if (cached && !cached.status?.finishedAt) return [cached];
  const { workflowTemplateRef, workflowRef } =
    workload?.spec.orchestration ?? {};
  const { kind } =
    workflowTemplateRef ??
    findPipelineTemplate(store, { namespace, pipeline }) ??
    {};
  const clusterScope = kind === 'ClusterWorkflowTemplate';
  const next = {
    spec: { workflowTemplateRef: { name: pipeline, clusterScope } },
  };
  return [...(cached ? [cached] : []), ...(workflowRef ? [] : [next])];
}

/** False if a current cache shows that a template doesn't exist. */
function mayExist(
  store: ClusterStore,
  namespace: string,
  { clusterScope }: TemplateName,
): boolean {
  const { kind, problem } = store.resolve(namespace, ['templates']);
  if (kind === 'unmanaged') return false;
  if (!clusterScope) return problem !== undefined;
  const cache = getClusterTemplates(store, namespace);
  return !cache?.synced || cache.problem !== undefined;
}
