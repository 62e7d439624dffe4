import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readStepTitle } from '../pipeline/stepTitle';
import type { ArgoNode, Workflow } from '../argo/types';
import { formatNodeTitle } from '../argo/nodes/formatNodeTitle';
import { isInExitHandler } from '../argo/nodes/locateNode';
import { findNodeTemplate } from '../argo/templates/resolveTemplate';

/**
 * Gives steps the titles of their templates. Steps that share a title, such as the items of a loop, add their names.
 * Untitled steps that share a name add their groups.
 */
export function addStepTitles(
  views: readonly NodeView[],
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
): NodeView[] {
  const titles = views.map(view => {
    const node = nodes[view.id];
    if (!node) return view.title;
    return (
      readStepTitle(findNodeTemplate(workflow, node)) ??
      (isExitHandler(view) ? formatExitHandler(view) : undefined)
    );
  });
  const counts = count(titles);
  const nameCounts = count(views.map(({ displayName }) => displayName));
  return views.map((view, index) => {
    const title = titles[index];
    // Argo names an entrypoint that is a single step after the Workflow.
    if (!title && view.name === workflow.metadata.name)
      return { ...view, title: view.templateName };
    if (!title && nameCounts.get(view.displayName) !== 1)
      return {
        ...view,
        title: formatNodeTitle(workflow.metadata.name, view.name),
      };
    if (!title)
      return isExitHandlerStep(view)
        ? { ...view, title: formatExitHandler(view) }
        : view;
    const isShared = counts.get(title) !== 1;
    return {
      ...view,
      title: isShared ? `${title}: ${view.displayName}` : title,
    };
  });
}

/** True for an exit handler that is a single step, which Argo names after its Workflow or task. */
export function isExitHandler({ displayName, type }: NodeView): boolean {
  return type !== 'Suspend' && displayName.endsWith('.onExit');
}

/** True for any step of an exit handler, which can also be `steps` or a DAG. */
export function isExitHandlerStep(view: NodeView): boolean {
  return !['Suspend', 'Container'].includes(view.type) && isInExitHandler(view);
}

export function formatExitHandler(view: NodeView): string {
  const name = isExitHandler(view) ? view.templateName : view.displayName;
  return name ? `${name} (exit handler)` : 'Exit handler';
}

function count<T>(items: readonly T[]): Map<T, number> {
  const counts = new Map<T, number>();
  for (const item of items) counts.set(item, (counts.get(item) ?? 0) + 1);
  return counts;
}
