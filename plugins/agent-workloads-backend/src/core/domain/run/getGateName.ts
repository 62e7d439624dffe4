import type { ArgoNode } from '../argo/types';

/** Policies and people know a gate by this name, so a default `retryStrategy` must not change it. */
export function getGateName({
  displayName,
}: Pick<ArgoNode, 'displayName'>): string {
  return displayName.replace(/\(0\)$/, '');
}
