import type { LoggerService } from '@backstage/backend-plugin-api';
import type {
  PolicyEngine,
  GateResolver,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { connectCluster } from '../kube/connectCluster';
import { connectProvisioner } from '../kube/connectProvisioner';
import { detectBackendMode } from '../kube/InstanceIdentity';
import type { ClusterStore } from '../kube/ClusterStore';
import type { LeaseLock } from '../runtime/LeaderElector';
import type { RestoreMarkerStore } from '../kube/KubeRestoreMarker';
import type { LeaseNote } from '../kube/KubeLeaseNote';
import type { ApiServerFetch } from '../kube/ApiServerFetch';
import type { ClusterObjects } from '../kube/ClusterObjects';
import { ArtifactStores } from '../storage/artifacts/ArtifactStores';
import { RegoEngine } from '../policy/RegoEngine';
import { type Clock, systemClock } from '../runtime/Clock';
import { HmacSealer } from '../config/integrity/HmacSealer';
import type { LoadedConfig } from '../config/loadConfig';
import type { Service } from '../runtime/Service';

/** The clients of one cluster. */
export interface Cluster {
  store: ClusterStore;
  resolver: GateResolver;
  /** Elects the replica that reconciles. */
  lease: LeaseLock;
  marker: RestoreMarkerStore;
  /** Stores the emergency stops. */
  stopNote: LeaseNote;
  /** Stores the latest revocations of approvals. */
  revocationNote: LeaseNote;
  /** Asks the API server about permissions, schemas and pods. */
  apiFetch: ApiServerFetch;
  /** Undefined if the config has no provisioner service account for the cluster. */
  provisioner: ClusterObjects | undefined;
}

/** What the backend has outside Backstage. Tests and benchmarks replace these, and nothing else. */
export interface Edges {
  clusterClients: readonly Cluster[];
  artifactStores: Pick<ArtifactStores, 'forNamespace' | 'listSecrets'>;
  /** The platform's policy. */
  policy: PolicyEngine;
  /** Opens an engine for the policies that pipeline owners write. */
  openRegoEngine(timeoutMs: number): RegoEngine;
  clock: Clock;
}

/** Reads credentials. The clusters are watched from `start` to `stop`. */
export function openEdges(
  config: LoadedConfig,
  options: {
    policy: PolicyEngine;
    logger: LoggerService;
  },
): Edges & Service {
  const { policy, logger } = options;
  const sealer = new HmacSealer(
    config.integrityKey,
    config.retiredIntegrityKeys,
  );
  const clock = systemClock;
  const mode = detectBackendMode(process.env, {
    runsFromSource: __filename.endsWith('.ts'),
  });
  const clusterClients = config.clusters.map(cluster => {
    const client = connectCluster({
      cluster,
      namespaces: config.namespaces,
      namespaceSelector: config.namespaceSelector,
      connections: config.connectedNamespaces.filter(
        entry => entry.cluster === cluster.name,
      ),
      patterns: config.connectionPatterns.filter(
        entry => entry.cluster === cluster.name,
      ),
      clusterTemplates: config.clusterTemplates,
      lease: config.reconciler.lease,
      identity: {
        instance: config.settings.instance,
        keyFingerprint: sealer.fingerprint,
        retiredFingerprints: sealer.retiredFingerprints,
        url: config.portalUrl,
        mode,
      },
      clock,
      logger,
    });
    const provisioner = connectProvisioner(cluster, { ...client, clock });
    return { ...client, provisioner };
  });
  const artifactStores = new ArtifactStores(
    config,
    clusterClients.map(({ store }) => store),
  );
  const { settings } = config.policy;
  return {
    clusterClients,
    artifactStores,
    policy,
    openRegoEngine: timeoutMs => new RegoEngine({ settings, timeoutMs }),
    clock,
    start: () => clusterClients.forEach(({ store }) => store.start()),
    async stop() {
      await Promise.all([
        ...clusterClients.map(({ store }) => store.stop()),
        policy.stop(),
      ]);
      artifactStores.close();
    },
  };
}
