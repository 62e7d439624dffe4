import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  isBackendFieldManager,
  isGitOpsManager,
  isManualEditManager,
  LAST_APPLIED_ANNOTATION,
  PLATFORM_MANAGER,
} from '../fieldManagers';

/** A WorkflowTemplate, from the cache or from the cluster. */
export interface ManagedPipeline {
  metadata: ObjectMeta & {
    managedFields?: ReadonlyArray<{
      manager?: string;
      operation?: string;
      time?: string;
      fieldsV1?: unknown;
    }>;
  };
}

/** The clients with which somebody has edited a pipeline by hand, such as `kubectl-edit` or Argo's UI. */
export function listPipelineEditors(pipeline: ManagedPipeline): string[] {
  const { annotations = {}, managedFields = [] } = pipeline.metadata;
  // If Backstage didn't create it, any client may be the tool that did.
  const isOnlyFromBackstage =
    !(LAST_APPLIED_ANNOTATION in annotations) &&
    managedFields.some(({ manager = '' }) => isBackendFieldManager(manager));
  return managedFields.flatMap(({ manager = '', operation }) =>
    isManualEditManager(manager) ||
    (isOnlyFromBackstage &&
      operation === 'Update' &&
      !isBackendFieldManager(manager) &&
      !isGitOpsManager(manager, pipeline))
      ? manager
      : [],
  );
}

/** The people and tools that applied a pipeline. A manual edit makes nobody its manager. */
export function listPipelineManagers(pipeline: ManagedPipeline): string[] {
  const editors = listPipelineEditors(pipeline);
  const names = (pipeline.metadata.managedFields ?? []).flatMap(
    ({ manager }) => manager ?? [],
  );
  return [...new Set(names)].filter(name => !editors.includes(name));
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
