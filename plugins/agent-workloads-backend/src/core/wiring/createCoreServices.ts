import type {
  AuditorService,
  AuthService,
  HttpAuthService,
  LoggerService,
  PermissionsRegistryService,
  PermissionsService,
  SchedulerService,
  UserInfoService,
} from '@backstage/backend-plugin-api';
import type { ActionsRegistryService } from '@backstage/backend-plugin-api/alpha';
import type { PolicyEvaluator } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { CatalogService } from '@backstage/plugin-catalog-node';
import type { EventsService } from '@backstage/plugin-events-node';
import type { NotificationService } from '@backstage/plugin-notifications-node';
import type { SignalsService } from '@backstage/plugin-signals-node';
import type { Knex } from 'knex';
import { AuthorizedArtifacts } from '../api/artifacts/AuthorizedArtifacts';
import type { GroupMembership } from '../api/gates/GroupMembership';
import { createPermissions } from '../api/permissions';
import { withReadAuthCache } from '../api/permissions/withReadAuthCache';
import type { WorkloadRef } from '../api/permissions/resource';
import type { ApproverValidator } from '../api/workloads/ApproverValidator';
import { AttemptReader } from '../api/workloads/AttemptReader';
import { ActiveViewers } from '../api/workloads/ActiveViewers';
import { AuthorizedWorkloads } from '../api/workloads/AuthorizedWorkloads';
import { CallerResolver } from '../api/workloads/CallerResolver';
import { Launcher } from '../api/workloads/Launcher';
import { LiveWorkloads } from '../api/workloads/LiveWorkloads';
import { loadResources } from '../api/workloads/loadResources';
import { WorkloadControl } from '../api/workloads/WorkloadControl';
import type { ApprovalsConfig } from '../config/approvalsConfig';
import type { TermsSettings } from '../domain/gate/terms';
import type { Sealer } from '../domain/seals/Sealer';
import type { ExecutionServices } from '../execution/ExecutionServices';
import type { Clusters } from '../kube/Clusters';
import type { PolicyHealth } from '../policy';
import type { GateEvaluationStore } from '../policy/GateEvaluationStore';
import type { OrphanedPolicies } from '../policy/OrphanedPolicies';
import type { PolicyChangeStore } from '../policy/PolicyChangeStore';
import type { PolicyUpgrade } from '../policy/upgrade/PolicyUpgrade';
import type { TargetResolver } from '../reconciler/resolveTarget';
import type { UsageSource } from '../reconciler/UsageSource';
import type { Clock } from '../runtime/Clock';
import type { ArtifactStores } from '../storage/artifacts/ArtifactStores';
import type { History } from '../storage/history/History';
import type { Cluster } from './openCluster';
import type { PipelineCheck } from '../api/inventory/PipelineCheck';
import type { RequestSource } from '../storage/runFiles/RequestFiles';
import type { StopSource } from '../reconciler/StopSource';

/** Backstage's services, and the adapters that the plugin opens from its config. */
export interface CoreOptions {
  actionsRegistry: ActionsRegistryService;
  auditor: AuditorService;
  auth: AuthService;
  catalog: CatalogService;
  events: EventsService;
  httpAuth: HttpAuthService;
  logger: LoggerService;
  notifications: NotificationService;
  permissions: PermissionsService;
  permissionsRegistry: PermissionsRegistryService;
  scheduler: Pick<SchedulerService, 'scheduleTask' | 'triggerTask'>;
  signals: SignalsService;
  userInfo: UserInfoService;

  clock: Clock;
  /** The plugin's database. */
  db: Knex;
  connections: ReadonlyArray<
    Pick<Cluster, 'store' | 'provisioner' | 'apiFetch' | 'stopNote'>
  >;
  history: History;
  sealer: Sealer;
  artifactStores: Pick<ArtifactStores, 'forNamespace' | 'listSecrets'>;
  execution: Omit<ExecutionServices, 'requests'>;
  members: Pick<
    GroupMembership,
    'getOwnershipRefs' | 'expandToUsers' | 'loadDisplayNames'
  >;
  approverValidator: ApproverValidator;
  /** The platform's policy. */
  policy: PolicyEvaluator;
  policyHealth: Pick<PolicyHealth, 'read'>;
  gateEvaluations: GateEvaluationStore;
  policyChanges: PolicyChangeStore;
  orphanedPolicies: OrphanedPolicies;
  policyUpgrade: PolicyUpgrade;

  settings: TermsSettings & { timeZone?: string };
  approvalsConfig: ApprovalsConfig;
  /** The base URL of the frontend. */
  portalUrl: string;
  /** How long people have at each gate by default. */
  gateSeconds: number;
  artifactTimeoutMs: number;
  /** Globs of the namespaces that templates may create. */
  newNamespaces: readonly string[];
  /** Values that no log may show. */
  secrets: readonly string[];
}

/** Everything that a feature can name in its `deps`. */
export type CoreServices = ReturnType<typeof createCoreServices>;

export function createCoreServices(
  options: CoreOptions,
  {
    requestSource,
    stops,
    targets,
    pipelineChecks,
    usage,
  }: {
    requestSource: RequestSource;
    stops: StopSource;
    targets: TargetResolver;
    pipelineChecks: readonly PipelineCheck[];
    usage: UsageSource;
  },
) {
  const { artifactStores, clock, history } = options;
  const clusters: Clusters = new Map(
    options.connections.map(({ store }) => [store.name, store]),
  );
  const liveWorkloads = new LiveWorkloads({ ...options, clusters });
  const cachedAuth = withReadAuthCache(options);
  const { permissions, namespacePermissions } = createPermissions({
    ...options,
    ...cachedAuth,
    clusters,
    loadWorkloads: refs => loadResources(refs, { liveWorkloads, history }),
  });
  const base = {
    ...options,
    ...cachedAuth,
    clusters,
    liveWorkloads,
    permissions,
    namespacePermissions,
    stops,
    targets,
    execution: { ...options.execution, requests: requestSource },
    callers: new CallerResolver({ ...options, ...cachedAuth, permissions }),
    attempts: new AttemptReader(options),
    audience: new ActiveViewers(clock),
    getArtifactStore({ cluster, namespace }: WorkloadRef) {
      const store = clusters.get(cluster);
      return store && artifactStores.forNamespace(store, namespace);
    },
    async getSecrets({ cluster, namespace }: WorkloadRef) {
      const store = clusters.get(cluster);
      const environmentSecrets = store
        ? await artifactStores.listSecrets(store, namespace)
        : [];
      return [...options.secrets, ...environmentSecrets];
    },
  };
  const workloads = new AuthorizedWorkloads({ ...base, usage });
  return {
    ...base,
    workloads,
    artifacts: new AuthorizedArtifacts({ ...base, workloads }),
    control: new WorkloadControl(base),
    launcher: new Launcher({ ...base, pipelineChecks }),
  };
}
