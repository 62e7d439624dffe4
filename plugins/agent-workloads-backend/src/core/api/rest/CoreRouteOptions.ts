import type { TermsSettings } from '../../domain/gate/terms';
import type { ClusterObjects } from '../../kube/ClusterObjects';
import type { Clusters } from '../../kube/Clusters';
import type { ClusterStore } from '../../kube/ClusterStore';
import type { PolicyHealth } from '../../policy';
import type { GateEvaluationStore } from '../../policy/GateEvaluationStore';
import type { AuthorizedArtifacts } from '../artifacts/AuthorizedArtifacts';
import type { AuthorizedApprovals } from '../gates';
import type { AuthorizedObjections } from '../gates/AuthorizedObjections';
import type { AuthorizedContinuations } from '../gates/AuthorizedContinuations';
import type { PastGates } from '../gates/PastGates';
import type { PipelineCheck } from '../inventory/PipelineCheck';
import type { NamespacePermissions } from '../permissions';
import type { AuthorizedWorkloads } from '../workloads/AuthorizedWorkloads';
import type { Launcher } from '../workloads/Launcher';
import type { WorkloadControl } from '../workloads/WorkloadControl';
import type { RouteHelpers } from './handlers';

/** What the core's routes call. */
export interface CoreRouteOptions extends RouteHelpers {
  clusters: Clusters;
  connections: ReadonlyArray<{
    store: ClusterStore;
    provisioner?: ClusterObjects;
  }>;
  namespacePermissions: NamespacePermissions;
  workloads: AuthorizedWorkloads;
  launcher: Launcher;
  control: Pick<WorkloadControl, 'runAgain' | 'stop' | 'delete'>;
  approvals: AuthorizedApprovals;
  objections: Pick<AuthorizedObjections, 'list'>;
  continuations: Pick<AuthorizedContinuations, 'continue' | 'mayContinue'>;
  artifacts: AuthorizedArtifacts;
  pastGates: Pick<PastGates, 'list' | 'report'>;
  gateEvaluations: Pick<GateEvaluationStore, 'markApprovedInUi'>;
  policyHealth: Pick<PolicyHealth, 'read'>;
  pipelineChecks: readonly PipelineCheck[];
  settings: TermsSettings;
  /** How long people have at each gate by default. */
  gateSeconds: number;
  /** Globs of the namespaces that templates may create. */
  newNamespaces: readonly string[];
}
