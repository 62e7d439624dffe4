import { formatNodeTitle } from '../../core/domain/argo/nodes/formatNodeTitle';
import type { ArgoNode, Workflow } from '../../core/domain/argo/types';

/** Callers needn't be allowed to see values, so the name has no loop item. */
export function formatRetryStep(workflow: Workflow, node: ArgoNode): string {
  return (
    formatNodeTitle(workflow.metadata.name, node.name) ?? node.displayName
  ).replace(/\(\d+:[^()]*\)/g, '');
}
