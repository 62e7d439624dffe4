import type { ArtifactStores } from '../storage/artifacts/ArtifactStores';
import type { ClusterStore } from '../kube/ClusterStore';
import type { LeaseLock } from '../runtime/LeaderElector';
import type { Service } from '../runtime/Service';
import type { ReconcilerPorts } from './ports';
import type { WakeWorkloads } from '../admission/admission';

type ClusterPort = 'store' | 'resolver' | 'pipelinePolicies';

/** What the controller needs of one cluster. */
export interface ControlledCluster extends Pick<ReconcilerPorts, ClusterPort> {
  /** Elects the replica that reconciles. */
  lease: LeaseLock;
}

/** Options and dependencies of the reconcilers of all clusters. */
export interface ControllerManagerOptions extends Omit<
  ReconcilerPorts,
  ClusterPort | 'artifacts' | 'pendingPods'
> {
  clusters: readonly ControlledCluster[];
  /** If false, this replica takes the lease from any holder. */
  leaderElection: boolean;
  artifactStores: Pick<ArtifactStores, 'forNamespace'>;
  /** The features' controllers. They run while this replica leads the cluster. */
  clusterControllers: ReadonlyArray<
    (store: ClusterStore, wake: WakeWorkloads) => Service
  >;
  concurrency: number;
  /** Name of this replica in leader elections. */
  identity: string;
}
