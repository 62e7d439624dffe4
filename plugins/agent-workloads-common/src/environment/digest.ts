import type { PipelineView } from '../api';

/** Returns the FNV-1a hash of a string as 8 hexadecimal digits. It is not a cryptographic hash. @public */
export function shortDigest(text: string): string {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(text)) {
    hash = Math.imul(hash ^ byte, 0x01000193) >>> 0;
  }
  return hash.toString(16).padStart(8, '0');
}

/**
 * Name of the catalog entity of an environment (`<cluster>.<namespace>`) or pipeline
 * (`<cluster>.<namespace>.<template>`). The catalog allows 63 characters. In a longer name, a digest of the whole name
 * replaces the end.
 * @public
 */
export function inventoryEntityName(...parts: string[]): string {
  const name = parts.join('.');
  if (name.length <= 63) return name;
  return `${name.slice(0, 54).replace(/[^a-z0-9]+$/, '')}-${shortDigest(name)}`;
}

/**
 * Name of the catalog entity of a pipeline in an environment. A ClusterWorkflowTemplate's name gets the prefix
 * `cluster_`, so it never collides with that of a WorkflowTemplate.
 * @public
 */
export function pipelineEntityName(
  pipeline: Pick<PipelineView, 'cluster' | 'namespace' | 'kind' | 'name'>,
): string {
  const { cluster, namespace, kind, name } = pipeline;
  const template =
    kind === 'ClusterWorkflowTemplate' ? `cluster_${name}` : name;
  return inventoryEntityName(cluster, namespace, template);
}
