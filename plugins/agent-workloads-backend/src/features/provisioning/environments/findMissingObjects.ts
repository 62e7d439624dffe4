import type { KubeObject } from '../../../core/kube/ClusterObjects';

/**
 * Objects that every version of the template creates, and the effect if one is missing. No run would report the cause.
 */
const REQUIRED_OBJECTS = [
  [
    'NetworkPolicy',
    'default-deny',
    'pods without rules of their own can reach every address',
  ],
  ['NetworkPolicy', 'names', "steps can't look up names"],
  ['NetworkPolicy', 'runs-to-api-server', "steps can't report to Argo"],
  ['NetworkPolicy', 'runs-to-s3', "steps can't store files"],
  ['ResourceQuota', 'agent-workloads', 'its limits do not hold'],
  ['LimitRange', 'agent-workloads', 'steps get no default for CPU and memory'],
] as const;

export const REQUIRED_OBJECT_KINDS = REQUIRED_OBJECTS.map(([kind]) => kind);

/** Parts of the template that somebody has deleted. None for an environment that the template did not make. */
export function findMissingObjects(
  configMap: { metadata: { labels?: Record<string, string> } } | undefined,
  objects: readonly KubeObject[],
): Array<{ part: string; effect: string }> {
  if (
    configMap?.metadata.labels?.['app.kubernetes.io/part-of'] !==
    'agent-workloads'
  )
    return [];
  return REQUIRED_OBJECTS.filter(
    ([kind, name]) =>
      !objects.some(
        object => object.kind === kind && object.metadata.name === name,
      ),
  ).map(([kind, name, effect]) => ({ part: `${kind} ${name}`, effect }));
}
