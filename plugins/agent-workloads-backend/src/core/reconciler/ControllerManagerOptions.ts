import type {
  GateResolver,
  PolicyEvaluator,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { LoggerService } from '@backstage/backend-plugin-api';
import type { ObjectionStore } from '../storage/ObjectionStore';
import type { ArtifactStores } from '../storage/artifacts/ArtifactStores';
import type { Clock } from '../runtime/Clock';
import type { DomainSettings } from '../domain/workload/settings';
import type { History } from '../storage/history/History';
import type { Sealer } from '../domain/seals/Sealer';
import type { ClusterStore } from '../kube/ClusterStore';
import type { Metrics } from './metrics/Metrics';
import type { GateEvaluationStore } from '../policy/GateEvaluationStore';
import type { ExecutionServices } from '../execution/ExecutionServices';
import type { PipelinePolicies } from '../policy/PipelinePolicies';
import type { LeaseLock } from '../runtime/LeaderElector';
import type { Service } from '../runtime/Service';
import type { AutoApprovalLedger } from './AutoApprovalLedger';
import type { StartGuard, WakeWorkloads } from './startGuards';
import type { TargetResolver } from './resolveTarget';
import type { UsageSource } from './UsageSource';
import type { StopSource } from './StopSource';

/** What the controller needs of one cluster. */
export interface ControlledCluster {
  store: ClusterStore;
  /** Elects the replica that reconciles. Without it, this replica reconciles. */
  lease?: LeaseLock;
  resolver: GateResolver;
  /** If absent, only the platform policy applies. */
  pipelinePolicies?: Pick<PipelinePolicies, 'evaluate'>;
}

/** Options and dependencies of the reconcilers of all clusters. */
export interface ControllerManagerOptions {
  clusters: readonly ControlledCluster[];
  /** Default: true. If false, this replica takes the lease from any holder. */
  leaderElection?: boolean;
  artifactStores: Pick<ArtifactStores, 'forNamespace'>;
  execution?: ExecutionServices;
  /** The features' controllers. They run while this replica leads the cluster. */
  clusterControllers?: ReadonlyArray<
    (store: ClusterStore, wake: WakeWorkloads) => Service
  >;
  startGuards?: readonly StartGuard[];
  stops?: StopSource;
  history: History;
  sealer: Sealer;
  policy: PolicyEvaluator;
  gateEvaluations: Pick<
    GateEvaluationStore,
    'recordOpened' | 'add' | 'hasApproved'
  >;
  autoApprovalLedger?: AutoApprovalLedger;
  targets?: TargetResolver;
  usage?: UsageSource;
  objections?: ObjectionStore;
  settings: DomainSettings;
  concurrency: number;
  policyTimeoutMs: number;
  artifactTimeoutMs: number;
  /** Name of this replica in leader elections. */
  identity: string;
  metrics?: Pick<Metrics, 'recordStatusChange'>;
  clock: Clock;
  logger: LoggerService;
}
