import { getEffectiveSpec } from './effectiveSpec';
import { walkUpstream } from './nodes/upstreamNodes';
import type { ArgoNode, Workflow } from './types';

export interface ArtifactGC {
  strategy: 'OnWorkflowCompletion' | 'OnWorkflowDeletion';
  /** The shortest time after its end at which Argo deletes the Workflow. */
  ttlSeconds?: number;
}

/** When Argo deletes the first of the artifacts that the steps before a node stored. Undefined if it keeps them. */
export function readArtifactGC(
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
  nodeId: string,
): ArtifactGC | undefined {
  const spec = { ...workflow.spec, ...getEffectiveSpec(workflow) };
  const strategies = [...walkUpstream(nodes, [nodeId])]
    .flatMap(id => nodes[id]?.outputs?.artifacts ?? [])
    .filter(({ name }) => name !== 'main-logs')
    .map(({ artifactGC }) => artifactGC?.strategy || spec.artifactGC?.strategy);
  if (strategies.includes('OnWorkflowCompletion'))
    return { strategy: 'OnWorkflowCompletion' };
  if (!strategies.includes('OnWorkflowDeletion')) return undefined;
  const times = Object.values(spec.ttlStrategy ?? {}).filter(Number.isInteger);
  return {
    strategy: 'OnWorkflowDeletion',
    ...(times.length > 0 && { ttlSeconds: Math.min(...times) }),
  };
}
