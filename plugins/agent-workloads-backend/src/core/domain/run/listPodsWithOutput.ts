import { isSafeKey } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArgoNode, ArgoTemplate, Workflow } from '../argo/types';
import { findNodeTemplate } from '../argo/templates/resolveTemplate';

export interface PodOutput {
  node: ArgoNode;
  /** Undefined if the pod has not stored the artifact in the run's folder. */
  key?: string;
  /** True if it stored the artifact elsewhere. */
  isForeign: boolean;
}

/** The pods that declare an output artifact, oldest first. Includes earlier tries, and killed pods without outputs. */
export function listPodsWithOutput(
  workflow: Workflow,
  nodes: Readonly<Record<string, ArgoNode>>,
  { name, prefix }: { name: string; prefix: string },
): PodOutput[] {
  const find = (owner: Pick<ArgoTemplate, 'outputs'> | undefined) =>
    owner?.outputs?.artifacts?.find(artifact => artifact.name === name);
  return Object.values(nodes)
    .filter(node => node.type === 'Pod')
    .filter(node => find(node) ?? find(findNodeTemplate(workflow, node)))
    .sort((a, b) => (a.startedAt ?? '').localeCompare(b.startedAt ?? ''))
    .map(node => {
      const key = find(node)?.s3?.key;
      const isForeign = key !== undefined && !isSafeKey(key, prefix);
      return { node, isForeign, ...(!isForeign && { key }) };
    });
}
