import { formatNodeTitle, type ArgoNode, type Workflow } from '../../core';

/** Callers needn't be allowed to see values, so the name has no loop item. */
export function formatRetryStep(workflow: Workflow, node: ArgoNode): string {
  return (
    formatNodeTitle(workflow.metadata.name, node.name) ?? node.displayName
  ).replace(/\(\d+:[^()]*\)/g, '');
}
