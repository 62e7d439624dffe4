import type { PolicyEvaluator } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { LoggerService } from '@backstage/backend-plugin-api';
import type { ObjectionStore } from '../storage/ObjectionStore';
import type { ArtifactStores } from '../storage/artifacts/ArtifactStores';
import type { Clock } from '../runtime/Clock';
import type { DomainSettings } from '../domain/workload/settings';
import type { History } from '../storage/history/History';
import type { Sealer } from '../domain/seals/Sealer';
import type { ClusterStore } from '../kube/ClusterStore';
import type { Metrics } from './metrics/Metrics';
import type { Notifier } from '../../features/notifications/Notifier';
import type { Cluster } from '../wiring/openCluster';
import type { GateCases } from '../policy/GateCases';
import type { PolicyChanges } from '../policy/PolicyChanges';
import type { Portal } from '../execution/Portal';
import type { RulePasses } from '../../features/policies/RulePasses';
import type { AbsentApprovers } from '../api/workloads/AbsentApprovers';

/** Options and dependencies of the reconcilers of all clusters. */
export interface OperatorOptions {
  clusters: readonly Cluster[];
  /** Default: true. If false, this replica takes the lease from any holder. */
  leaderElection?: boolean;
  artifactStores: Pick<ArtifactStores, 'of'>;
  portal?: Portal;
  /** Tells people about the gates of a cluster while this replica leads. */
  notifierFor?(store: ClusterStore): Pick<Notifier, 'start' | 'stop'>;
  history: History;
  sealer: Sealer;
  policy: PolicyEvaluator;
  gateCases: Pick<GateCases, 'open' | 'add' | 'hasApproved' | 'prune'>;
  policyChanges?: Pick<PolicyChanges, 'prune'>;
  rulePasses?: RulePasses;
  objections?: ObjectionStore;
  settings: DomainSettings;
  /** For the workloads that schedules launch. */
  absentApprovers: Pick<AbsentApprovers, 'check'>;
  concurrency: number;
  policyTimeoutMs: number;
  artifactTimeoutMs: number;
  /** The archive deletes ended attempts that are older. Undefined: it keeps all. */
  retentionMs?: number;
  /** Name of this replica in leader elections. */
  identity: string;
  metrics?: Pick<Metrics, 'changed'>;
  clock: Clock;
  logger: LoggerService;
}
