import type { KubeConfig } from '@kubernetes/client-node';
import type { ClusterConfig } from '../config/readConfig';
import type { Clock } from '../runtime/Clock';
import type { ProvisionerAccess } from '../config/clusterConfig';
import type { ClusterObjects } from './ClusterObjects';
import type { ClusterStore } from './ClusterStore';
import { KubeHttp, type WriteGuard } from './KubeHttp';
import { KubeObjects } from './KubeObjects';
import { loadKubeConfig } from './loadKubeConfig';

/** Prepares the provisioner's account for a cluster. Undefined if config has none. Does not connect yet. */
export function connectProvisioner(
  cluster: ClusterConfig,
  options: {
    store: Pick<ClusterStore, 'clusterUid'>;
    beforeWrite?: WriteGuard;
    clock: Clock;
  },
): ClusterObjects | undefined {
  const { store, beforeWrite, clock } = options;
  if (!cluster.provisioner) return undefined;
  const { provisioner } = cluster;
  const http = new KubeHttp(
    () => buildProvisionerKubeConfig(cluster, provisioner),
    { beforeWrite },
  );
  return new KubeObjects({
    http,
    cluster: cluster.name,
    clusterUid: () => store.clusterUid,
    clock,
  });
}

/**
 * The provisioner's service account. A token is used with the same API server as the backend's own
 * account.
 */
function buildProvisionerKubeConfig(
  cluster: ClusterConfig,
  access: ProvisionerAccess,
): KubeConfig {
  if (access.kind === 'kubeconfig')
    return loadKubeConfig({ name: cluster.name, access });
  const config = loadKubeConfig(cluster);
  const server = config.getCurrentCluster();
  if (!server)
    throw new Error(
      `The kubeconfig of cluster ${cluster.name} has no current context with a cluster. Correct agentWorkloads.clusters`,
    );
  config.loadFromClusterAndUser(server, {
    name: 'provisioner',
    ...(access.kind === 'token'
      ? { token: access.token }
      : {
          authProvider: {
            name: 'tokenFile',
            config: { tokenFile: access.path },
          },
        }),
  });
  return config;
}
