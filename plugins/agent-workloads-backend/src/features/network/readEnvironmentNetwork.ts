import { NotFoundError } from '@backstage/errors';
import {
  readNetworkSettings,
  type NetworkSettings,
} from '../../core/domain/pipeline/network/isolation';
import type { NetworkPolicy } from '../../core/domain/pipeline/network/networkPolicies';
import { getErrorMessage } from '../../core/domain/text';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { ApiServerEndpoints } from '../../core/kube/KubeNetworkReader';

/** What was read, or why it couldn't be. */
export type Reading<T> = { value: T } | { problem: string };

export interface EnvironmentNetwork {
  store: ClusterStore;
  namespace: string;
  namespaceUid: string;
  settings: NetworkSettings;
  policies: Reading<NetworkPolicy[]>;
  apiServer: Reading<ApiServerEndpoints>;
}

export const tryRead = <T>(reading: Promise<T>): Promise<Reading<T>> =>
  reading.then(
    value => ({ value }),
    error => ({ problem: getErrorMessage(error) }),
  );

/** Installations that haven't applied `install/` again can read neither the policies nor the API server's addresses. */
export async function readEnvironmentNetwork(
  store: ClusterStore,
  namespace: string,
): Promise<EnvironmentNetwork> {
  const [found, policies, apiServer] = await Promise.all([
    store.network.readNamespace(namespace),
    tryRead(store.network.listPolicies(namespace)),
    tryRead(store.network.readApiServerEndpoints()),
  ]);
  if (!found)
    throw new NotFoundError(
      `There is no environment ${store.name}/${namespace}`,
    );
  const { uid: namespaceUid, labels } = found.metadata;
  const settings = readNetworkSettings(labels);
  return { store, namespace, namespaceUid, settings, policies, apiServer };
}
