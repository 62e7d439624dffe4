import type { Workflow, WorkflowTemplate } from '../argo/types';

export const KUBERNETES_ID_LABEL = 'backstage.io/kubernetes-id';

/**
 * The label by which Backstage finds an entity's resources. Argo also copies it here from `workflowMetadata`. Anybody
 * can set it, so unlike a target, it only filters lists.
 */
export function readKubernetesId({ metadata }: Workflow): string | undefined {
  return metadata.labels?.[KUBERNETES_ID_LABEL];
}

/** The label that a template gives all its runs, or else its own. */
export function readTemplateKubernetesId({
  metadata,
  spec,
}: WorkflowTemplate): string | undefined {
  const ofRuns: unknown = spec.workflowMetadata?.labels?.[KUBERNETES_ID_LABEL];
  return typeof ofRuns === 'string' && !ofRuns.includes('{{')
    ? ofRuns
    : metadata.labels?.[KUBERNETES_ID_LABEL];
}
