import type { Workflow } from '../domain/argo/types';
import type { Stoppable } from '../domain/workload/storedStops';
import type { ClusterStore } from './ClusterStore';

/** The Workflow that the workload names, if a cache has it. */
export function getCachedWorkflow(
  store: ClusterStore,
  { metadata: { namespace }, spec, status }: Stoppable,
): Workflow | undefined {
  const { workflowRef } = spec.orchestration;
  const ref = workflowRef ?? status?.argoWorkflow;
  const cache = workflowRef ? store.externalWorkflows : store.workflows;
  const workflow = ref && cache.get({ namespace, name: ref.name });
  return workflow?.metadata.uid === ref?.uid ? workflow : undefined;
}
