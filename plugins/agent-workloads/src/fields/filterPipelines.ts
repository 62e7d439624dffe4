import {
  type PipelineView,
  takesField,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { LinkedValues } from './fieldProps';

/**
 * Pipelines of the environment. Without ClusterWorkflowTemplates, because a software template refers to pipelines only
 * by name.
 */
export function filterPipelines(
  pipelines: readonly PipelineView[],
  { cluster, namespace }: LinkedValues,
): PipelineView[] {
  return pipelines.filter(
    each =>
      each.cluster === cluster &&
      each.namespace === namespace &&
      each.kind === 'WorkflowTemplate' &&
      !each.forPrograms,
  );
}

/**
 * Whether the form needs target URLs. A template without a pipeline field is
 * assumed to need them.
 */
export function acceptsTargetUrls(
  pipelines: readonly PipelineView[],
  linked: LinkedValues,
): boolean {
  const pipeline = findSelectedPipeline(pipelines, linked);
  return !pipeline || takesField(pipeline, 'targetUrls');
}

/** The chosen pipeline. */
export function findSelectedPipeline(
  pipelines: readonly PipelineView[],
  linked: LinkedValues,
): PipelineView | undefined {
  return filterPipelines(pipelines, linked).find(
    each => each.name === linked.pipeline,
  );
}
