import type {
  ArtifactStore,
  PolicyEvaluator,
  GateResolver,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { LoggerService } from '@backstage/backend-plugin-api';
import type { ObjectionStore } from '../storage/ObjectionStore';
import type { RepairStore } from '../storage/RepairStore';
import type { TrialStore } from '../storage/TrialStore';
import type { Clock } from '../runtime/Clock';
import type { DomainSettings } from '../domain/workload/settings';
import type { History } from '../storage/history/History';
import type { Sealer } from '../domain/workload/seals/Sealer';
import type { ClusterStore } from '../kube/ClusterStore';
import type { Metrics } from './metrics/Metrics';
import type { GateEvaluationStore } from '../policy/GateEvaluationStore';
import type { PipelinePolicies } from '../policy/PipelinePolicies';
import type { ExecutionServices } from '../execution/ExecutionServices';
import type { CachedEvidence } from './EvidenceCache';
import type { PendingPodInspector } from './PendingPodInspector';
import type { TargetResolver } from './resolveTarget';
import type { AutoApprovalStore } from '../storage/AutoApprovalStore';
import type { StopRegistry } from '../kube/StopRegistry';
import type { UsageCollector } from './usage/UsageCollector';
import type { RelatedWorkloadSource } from './relatedWorkloads';
import type { DefaultsSource } from './findEarlierValues';
import type { Creator } from '../domain/run/creatorLabels';
import type { Admit } from '../admission/admission';

/** Dependencies of the reconciler of one cluster. */
export interface ReconcilerPorts {
  store: ClusterStore;
  resolver: GateResolver;
  /** The platform's policy. */
  policy: PolicyEvaluator;
  pipelinePolicies: Pick<PipelinePolicies, 'evaluate'>;
  gateEvaluations: GateEvaluationStore;
  autoApprovals: AutoApprovalStore;
  objections: ObjectionStore;
  trials: TrialStore;
  /** Undefined if the config has no S3. Gates then show artifact keys without checksums. */
  artifacts: ArtifactStore | undefined;
  /** If set, the reconcile uses it instead of S3, and gives up as soon as it has something to do. */
  cachedEvidence?: CachedEvidence;
  /** Until then, the reconcile writes no status that differs only in its progress. */
  progressWaitsUntil?: Date;
  execution: ExecutionServices;
  admit: Admit;
  stops: StopRegistry;
  targets: TargetResolver;
  /** Rejects if the catalog is unavailable. */
  lookUpCreator(ref: string): Promise<Creator>;
  /** The users whom Argo's labels may name. Rejects if the catalog is unavailable. */
  findLabeledUsers(labels: readonly string[]): Promise<string[]>;
  /** Rejects if the catalog is unavailable. */
  members: { listMissing(refs: readonly string[]): Promise<string[]> };
  usage: UsageCollector;
  pendingPods: Pick<PendingPodInspector, 'explain'>;
  history: History;
  repairs: RepairStore;
  /** How long the archive keeps attempts. Undefined means forever. */
  retentionMs: number | undefined;
  relatedWorkloadSources: readonly RelatedWorkloadSource[];
  defaultsSources: readonly DefaultsSource[];
  sealer: Sealer;
  settings: DomainSettings;
  metrics: Metrics;
  clock: Clock;
  logger: LoggerService;
  policyTimeoutMs: number;
  artifactTimeoutMs: number;
}
