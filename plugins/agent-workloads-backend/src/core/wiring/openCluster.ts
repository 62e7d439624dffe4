import type { LoggerService } from '@backstage/backend-plugin-api';
import type { AgentWorkloadsConfig, ClusterConfig } from '../config/readConfig';
import type { Clock } from '../runtime/Clock';
import { connectCluster, connectProvisioner } from '../kube';
import type { RestoreMarkerStore } from '../kube/KubeRestoreMarker';
import type { OrphanedPolicies } from '../policy/OrphanedPolicies';
import { PipelinePolicies } from '../policy/PipelinePolicies';
import type { PolicyChangeStore } from '../policy/PolicyChangeStore';
import { RegoEngine } from '../policy/RegoEngine';
import type { PolicyUpgrade } from '../policy/upgrade/PolicyUpgrade';
import type { ApiServerFetch } from '../kube/ApiServerFetch';
import type { ClusterObjects } from '../kube/ClusterObjects';
import type { ControlledCluster } from '../reconciler/ControllerManagerOptions';
import type { LeaseNote } from '../kube/KubeLeaseNote';

/** Timeout for one evaluation of a pipeline's own policy. */
const PIPELINE_POLICY_MS = 3_000;

/** Everything that the backend has for one cluster. */
export interface Cluster extends ControlledCluster {
  /** Asks the API server what the backend's service account may do. */
  apiFetch?: ApiServerFetch;
  /** Absent if the config has no provisioner service account for the cluster. */
  provisioner?: ClusterObjects;
  /** Stores the emergency stops. */
  stopNote?: LeaseNote;
}

/** A cluster that the backend watches from `start` to `stop`. */
export interface OpenCluster extends Cluster {
  marker: RestoreMarkerStore;
  start(): void;
  stop(): Promise<void>;
}

/** Reads credentials but does not connect yet. */
export function openCluster(
  cluster: ClusterConfig,
  config: AgentWorkloadsConfig,
  options: {
    keyFingerprint: string;
    orphanedPolicies: OrphanedPolicies;
    policyChanges: PolicyChangeStore;
    policyUpgrade: PolicyUpgrade;
    clock: Clock;
    logger: LoggerService;
  },
): OpenCluster {
  const { clock, logger } = options;
  const { ask: apiFetch, ...connection } = connectCluster({
    cluster,
    namespaces: config.namespaces,
    namespaceSelector: config.namespaceSelector,
    clusterTemplates: config.clusterTemplates,
    lease: config.reconciler.lease,
    identity: {
      instance: config.settings.instance,
      keyFingerprint: options.keyFingerprint,
      url: config.portalUrl,
    },
    clock,
    logger,
  });
  const { store, lease } = connection;
  const { settings } = config.policy;
  const pipelinePolicies = new PipelinePolicies({
    ...options,
    store,
    openEngine: () =>
      new RegoEngine({ settings, timeoutMs: PIPELINE_POLICY_MS }),
  });
  return {
    ...connection,
    apiFetch,
    pipelinePolicies,
    provisioner: connectProvisioner(cluster, { store, lease, clock }),
    start: () => store.start(),
    async stop() {
      await store.stop();
      await pipelinePolicies.stop();
    },
  };
}
