import {
  isFinalPhase,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Workflow } from '../domain/argo/types';
import type { Connection } from '../domain/pipeline/connected/Connection';
import { wasRetried } from '../domain/workload/externalRun';
import type { ObjectCache, ObjectRef } from './storedObjects';

/** With `showAllRuns`, the periodic eviction alone would let every replica hold thousands of finished Workflows. */
export function evictRecordedWorkflows(store: {
  workloads: ObjectCache<AgentWorkload>;
  externalWorkflows: ObjectCache<Workflow>;
  connections: ReadonlyMap<string, Connection>;
  evictExternalWorkflow(ref: ObjectRef): void;
}): void {
  store.workloads.onChange(({ metadata: { namespace }, spec, status }) => {
    const { name = '', uid } = spec.orchestration.workflowRef ?? {};
    const workflow = store.externalWorkflows.get({ namespace, name });
    if (
      store.connections.get(namespace)?.showAllRuns &&
      workflow?.status?.finishedAt &&
      workflow.metadata.uid === uid &&
      status &&
      isFinalPhase(status.phase) &&
      !wasRetried(workflow, status)
    )
      store.evictExternalWorkflow(workflow.metadata);
  });
}
