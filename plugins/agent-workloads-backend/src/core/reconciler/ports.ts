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
import type { GateCases } from '../policy/GateCases';
import type { PipelinePolicies } from '../policy/PipelinePolicies';
import type { Portal } from '../execution/Portal';
import type { PendingPods } from './PendingPods';
import type { AutoApprovalLedger } from './AutoApprovalLedger';

/** Dependencies of the reconciler of one cluster. */
export interface ReconcilerPorts {
  store: ClusterStore;
  resolver: GateResolver;
  /** The platform's policy. */
  policy: PolicyEvaluator;
  /** Without it, only the platform's policy counts. */
  pipelinePolicies?: Pick<PipelinePolicies, 'evaluate'>;
  gateCases: Pick<GateCases, 'open' | 'add' | 'hasApproved'>;
  /** Without it, no gate passes at which team rules could count. */
  rulePasses?: AutoApprovalLedger;
  /** Without it, objections count only at their own gate. */
  objections?: Pick<ObjectionStore, 'add' | 'find' | 'clear'>;
  /** For the file lists of steps. Without it, gates show artifact keys without checksums. */
  artifacts?: ArtifactStore;
  /** Without it, no gate opens for a request, or for actions that the portal runs. */
  portal?: Portal;
  pendingPods: Pick<PendingPods, 'explain'>;
  history: History;
  sealer: Sealer;
  settings: DomainSettings;
  metrics?: Pick<Metrics, 'changed'>;
  clock: Clock;
  logger: LoggerService;
  policyTimeoutMs: number;
  artifactTimeoutMs: number;
}
