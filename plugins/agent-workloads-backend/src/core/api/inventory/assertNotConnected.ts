import { ConflictError } from '@backstage/errors';
import type { ClusterStore } from '../../kube/ClusterStore';

/** Refuses what only an environment supports. App-config decides, so the namespace need not exist. */
export function assertNotConnected(
  store: Pick<ClusterStore, 'connections' | 'findPattern'>,
  namespace: string,
  operation: string = 'set up, change, test or remove anything',
): void {
  if (store.connections.has(namespace))
    throw new ConflictError(
      `${namespace} is a connected namespace, not an environment, so Backstage can't ${operation} there. Choose another namespace`,
    );
  const pattern = store.findPattern(namespace)?.namespace;
  if (pattern)
    throw new ConflictError(
      `${namespace} matches the pattern ${pattern} in agentWorkloads.connectedNamespaces, so it is no environment, and Backstage can't ${operation} there. Choose another namespace`,
    );
}
