import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  isBackendFieldManager,
  isManualEditManager,
  PLATFORM_MANAGER,
} from '../fieldManagers';

/** A WorkflowTemplate, from the cache or from the cluster. */
export interface ManagedPipeline {
  metadata: ObjectMeta & {
    managedFields?: ReadonlyArray<{ manager?: string; fieldsV1?: unknown }>;
  };
}

/** The people and tools that applied a pipeline. A manual edit makes nobody its manager. */
export function listPipelineManagers({ metadata }: ManagedPipeline): string[] {
  const names = (metadata.managedFields ?? []).flatMap(
    ({ manager }) => manager ?? [],
  );
  return [...new Set(names)].filter(name => !isManualEditManager(name));
}

/** The tool outside Backstage that manages a pipeline, such as `argocd-controller`. */
export function findPipelineManager(
  pipeline: ManagedPipeline,
): string | undefined {
  return listPipelineManagers(pipeline).find(
    name => !isBackendFieldManager(name),
  );
}

/** Whether the environment's template wrote the pipeline, so that the next change of the environment overwrites it. */
export function isPartOfEnvironment(pipeline: ManagedPipeline): boolean {
  const { labels = {} } = pipeline.metadata;
  return (
    labels['app.kubernetes.io/part-of'] === 'agent-workloads' &&
    // A user's copy of a shipped pipeline has the label too.
    listPipelineManagers(pipeline)
      .filter(isBackendFieldManager)
      .every(manager => manager === PLATFORM_MANAGER)
  );
}
