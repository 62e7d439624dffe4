import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readStepTitle } from '../pipeline/stepTitle';
import type { ArgoNode, Workflow } from './argo';
import { findTemplate } from './listPodsWithOutput';

/** Gives steps the titles of their templates. Steps that share a title, such as the items of a loop, add their names. */
export function addStepTitles(
  views: readonly NodeView[],
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
): NodeView[] {
  const titles = views.map(({ id, title }) => {
    const node = nodes[id];
    return node ? readStepTitle(findTemplate(workflow, node)) : title;
  });
  const counts = new Map<string | undefined, number>();
  for (const title of titles) counts.set(title, (counts.get(title) ?? 0) + 1);
  return views.map((view, index) => {
    const title = titles[index];
    if (!title) return view;
    const isShared = counts.get(title) !== 1;
    return {
      ...view,
      title: isShared ? `${title}: ${view.displayName}` : title,
    };
  });
}
