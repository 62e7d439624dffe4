import type {
  ArtifactStore,
  PolicyEvaluator,
  GateResolver,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { LoggerService } from '@backstage/backend-plugin-api';
import type { ObjectionStore } from '../storage/ObjectionStore';
import type { Clock } from '../runtime/Clock';
import type { DomainSettings } from '../domain/workload/settings';
import type { History } from '../storage/history/History';
import type { Sealer } from '../domain/seals/Sealer';
import type { ClusterStore } from '../kube/ClusterStore';
import type { Metrics } from './metrics/Metrics';
import type { GateEvaluationStore } from '../policy/GateEvaluationStore';
import type { PipelinePolicies } from '../policy/PipelinePolicies';
import type { ExecutionServices } from '../execution/ExecutionServices';
import type { PendingPodInspector } from './PendingPodInspector';
import type { AutoApprovalLedger } from './AutoApprovalLedger';
import type { StartGuard } from './startGuards';
import type { TargetResolver } from './resolveTarget';
import type { UsageSource } from './UsageSource';
import type { StopSource } from './StopSource';

/** Dependencies of the reconciler of one cluster. */
export interface ReconcilerPorts {
  store: ClusterStore;
  resolver: GateResolver;
  /** The platform's policy. */
  policy: PolicyEvaluator;
  /** If absent, only the platform policy applies. */
  pipelinePolicies?: Pick<PipelinePolicies, 'evaluate'>;
  gateEvaluations: Pick<
    GateEvaluationStore,
    'recordOpened' | 'add' | 'hasApproved'
  >;
  /** If absent, no gate at which team rules could apply is auto-approved. */
  autoApprovalLedger?: AutoApprovalLedger;
  /** If absent, objections apply only at their own gate. */
  objections?: Pick<ObjectionStore, 'add' | 'find' | 'clear'>;
  /** Reads the file lists of steps. If absent, gates show artifact keys without checksums. */
  artifacts?: ArtifactStore;
  /** If absent, no gate opens for a request, or for actions that the backend runs. */
  execution?: ExecutionServices;
  startGuards?: readonly StartGuard[];
  stops?: StopSource;
  /** If absent, no run of a pipeline with a target starts. */
  targets?: TargetResolver;
  usage?: UsageSource;
  pendingPods: Pick<PendingPodInspector, 'explain'>;
  history: History;
  sealer: Sealer;
  settings: DomainSettings;
  metrics?: Pick<Metrics, 'recordStatusChange'>;
  clock: Clock;
  logger: LoggerService;
  policyTimeoutMs: number;
  artifactTimeoutMs: number;
}
