import { ConflictError } from '@backstage/errors';
import type { Connection } from '../../domain/pipeline/connected/Connection';

/** Refuses what only an environment supports. App-config decides, so the namespace need not exist. */
export function assertNotConnected(
  store: { connections: ReadonlyMap<string, Connection> },
  namespace: string,
  operation: string = 'set up, change, test or remove anything',
): void {
  if (store.connections.has(namespace))
    throw new ConflictError(
      `${namespace} is a connected namespace, not an environment, so Backstage can't ${operation} there. Choose another namespace`,
    );
}
