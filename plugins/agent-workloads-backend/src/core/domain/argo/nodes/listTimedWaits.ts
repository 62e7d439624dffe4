import type { ArgoNode, Workflow } from '../types';
import { getEffectiveSpec } from '../effectiveSpec';
import { resolveDuration } from './duration';
import { locateNode } from './locateNode';

/** The suspend steps that wait now, and that Argo will continue by itself, even if only Argo can tell when. */
export function listTimedWaits(
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
): ArgoNode[] {
  const spec = getEffectiveSpec(workflow);
  return Object.values(nodes).filter(node => {
    if (node.type !== 'Suspend' || node.phase !== 'Running') return false;
    const { template } = locateNode(workflow, nodes, node);
    return resolveDuration(template, node, spec) !== '';
  });
}
