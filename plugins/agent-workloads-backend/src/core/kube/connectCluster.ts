import type { GateResolver } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { ClusterConfig } from '../config/readConfig';
import { ArgoServerGateResolver } from './argoServer/ArgoServerGateResolver';
import { connectArgoServer } from './argoServer/connectArgoServer';
import type { ClusterWatchesOptions } from './ClusterWatches';
import { createApiServerFetch } from './createApiServerFetch';
import { KubeClusterStore } from './KubeClusterStore';
import { KubeHttp, type WriteGuard } from './KubeHttp';
import { KubeLease } from './KubeLease';
import { KubeRestoreMarker } from './KubeRestoreMarker';
import { KubeGateResolver } from './KubeGateResolver';
import { loadKubeConfig } from './loadKubeConfig';
import { formatWatchScope, type InstanceIdentity } from './InstanceIdentity';
import { KubeLeaseNote } from './KubeLeaseNote';
import { ManifestCheck } from './manifests/ManifestCheck';

/** A cluster that is ready to start. */
export interface ClusterConnection {
  store: KubeClusterStore;
  resolver: GateResolver;
  /** Elects the replica that reconciles this cluster. */
  lease: KubeLease;
  marker: KubeRestoreMarker;
  stopNote: KubeLeaseNote;
  revocationNote: KubeLeaseNote;
  /** Every client that changes the cluster must use it. */
  beforeWrite: WriteGuard;
  /** Queries the API server. Changes nothing, so it needs no lease. */
  apiFetch: ReturnType<typeof createApiServerFetch>;
}

export interface ConnectOptions extends Omit<ClusterWatchesOptions, 'http'> {
  cluster: ClusterConfig;
  clusterTemplates: boolean;
  /** Name and namespace of the Lease. */
  lease: { namespace: string; name: string };
  /**
   * Keeps the backend out of a cluster that another installation holds. Without it, there is no
   * such check.
   */
  identity?: Omit<InstanceIdentity, 'watches'>;
}

/**
 * Does not connect yet. If the credentials can't be read, the cluster is unavailable until they
 * can.
 */
export function connectCluster(options: ConnectOptions): ClusterConnection {
  const { cluster, identity, ...rest } = options;
  const { name, argoServer } = cluster;
  const logger = options.logger.child({ cluster: name });
  const load = () => loadKubeConfig(cluster);
  const lease = new KubeLease({
    http: new KubeHttp(load),
    cluster: name,
    at: options.lease,
    identity: identity && { ...identity, watches: formatWatchScope(options) },
    logger,
  });
  const assertOwner = async () => identity && lease.assertMayWrite();
  const apiFetch = createApiServerFetch(new KubeHttp(load));
  const manifests = new ManifestCheck({
    cluster: name,
    apiFetch,
    clock: options.clock,
    logger,
  });
  const beforeWrite: WriteGuard = async request => {
    await assertOwner();
    return manifests.guard(request);
  };
  const http = new KubeHttp(load, { beforeWrite, onForbidden });
  const server =
    argoServer && connectArgoServer(name, argoServer, load, beforeWrite);
  const store = new KubeClusterStore({
    ...rest,
    name,
    http,
    lease,
    manifests,
    logger,
    readHydrated: server && ((ref, uid) => server.read(ref, uid)),
  });
  function onForbidden(namespace: string): void {
    store.onForbidden(namespace);
  }
  const offloaded = server && new ArgoServerGateResolver(server);
  return {
    store,
    resolver:
      offloaded && argoServer?.resolveGates === 'all'
        ? offloaded
        : new KubeGateResolver(store, { offloaded }),
    lease,
    marker: new KubeRestoreMarker({
      http,
      at: options.lease,
      assertOwner,
    }),
    stopNote: new KubeLeaseNote({
      http,
      at: options.lease,
      suffix: 'emergency-stops',
      annotation: 'agent-workloads.io/emergency-stops',
    }),
    revocationNote: new KubeLeaseNote({
      http,
      at: options.lease,
      suffix: 'revocations',
      annotation: 'agent-workloads.io/revocations',
    }),
    beforeWrite,
    apiFetch,
  };
}
