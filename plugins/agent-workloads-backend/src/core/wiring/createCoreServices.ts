import type { Knex } from 'knex';
import type { BackstageServices } from './backstageServices';
import type { LoadedConfig } from '../config/loadConfig';
import type { Edges } from './edges';
import { NotificationSender } from './NotificationSender';
import type { EnvironmentSource } from '../api/inventory/Environments';
import type { PipelineCheck } from '../api/inventory/PipelineCheck';
import { LiveSearchValues } from '../api/read/LiveSearchValues';
import { LiveWorkloads } from '../api/read/LiveWorkloads';
import { GroupMembership } from '../api/permissions/roles/GroupMembership';
import { withReadAuthCache } from '../api/permissions/withReadAuthCache';
import { createPermissions } from '../api/permissions/createPermissions';
import { RoleResolver } from '../api/permissions/roles/RoleResolver';
import { loadResources } from '../api/read/loadResources';
import { ApproverValidator } from '../api/callers/ApproverValidator';
import { AttemptReader } from '../api/read/AttemptReader';
import { ActiveViewers } from '../api/callers/ActiveViewers';
import { CallerResolver } from '../api/callers/CallerResolver';
import type { ReplacementSource } from '../api/read/withReplacement';
import { readGateFacts } from '../reconciler/readGateFacts';
import type { RelatedWorkloadSource } from '../reconciler/relatedWorkloads';
import type { DefaultsSource } from '../reconciler/findEarlierValues';
import type { AuthorSource } from '../api/callers/findAuthors';
import { lookUpCreator } from '../api/read/lookUpCreator';
import { CatalogTargets } from '../api/targets/CatalogTargets';
import { ArtifactReadCache } from '../api/artifacts/ArtifactReadCache';
import { describeRemovedCluster, type Clusters } from '../kube/Clusters';
import { listConfigSecrets } from '../config/listConfigSecrets';
import { HmacSealer } from '../config/integrity/HmacSealer';
import { Metrics } from '../reconciler/metrics/Metrics';
import type { NamespaceRef } from '../api/permissions/namespaceResource';
import { RestoreGuard } from '../storage/restore/RestoreGuard';
import { UsageStore } from '../storage/usage/UsageStore';
import type { ExecutionServices } from '../execution/ExecutionServices';
import { ActionStore } from '../storage/ActionStore';
import { WakeUpStore } from '../storage/WakeUpStore';
import { RequestStore } from '../storage/RequestStore';
import { BackstageActions } from '../execution/BackstageActions';
import { ScaffolderTemplates } from '../execution/ScaffolderTemplates';
import { AutoApprovalStore } from '../storage/AutoApprovalStore';
import { GateEvaluationStore } from '../policy/GateEvaluationStore';
import { DatabaseHistory } from '../storage/history/DatabaseHistory';
import { JobStore } from '../storage/JobStore';
import { LaunchKeyStore } from '../storage/LaunchKeyStore';
import { WriteReceiptStore } from '../storage/WriteReceiptStore';
import { ObjectionStore } from '../storage/ObjectionStore';
import { TrialStore } from '../storage/TrialStore';
import { PolicyChangeStore } from '../policy/PolicyChangeStore';
import { RevocationLog } from '../kube/RevocationLog';
import { StopRegistry } from '../kube/StopRegistry';
import { createUnreadableStore } from '../storage/artifacts/ArtifactStores';
import { UsageCollector } from '../reconciler/usage/UsageCollector';
import { OrphanedPolicies } from '../policy/OrphanedPolicies';
import { PolicyHealth } from '../policy/PolicyHealth';
import { PolicyHolds } from '../policy/PolicyHolds';
import { RegoPolicyEvaluator } from '../policy/RegoPolicyEvaluator';
import { LegacyPolicyStore } from '../policy/LegacyPolicyStore';
import { PipelinePolicies } from '../policy/PipelinePolicies';
import { evaluatePolicies } from '../policy/evaluatePolicies';
import { type StartLimits, createAdmit } from '../admission/admit';
import { RepairStore } from '../storage/RepairStore';
import { RetiredPipelineStore } from '../storage/RetiredPipelineStore';
import { findLabeledUsers } from '../api/callers/findLabeledUsers';

/** Timeout for one evaluation of a pipeline's own policy. */
const PIPELINE_POLICY_MS = 3_000;

export interface CoreOptions {
  backstage: BackstageServices;
  /** The plugin's database, migrated. */
  db: Knex;
  config: LoadedConfig;
  edges: Edges;
}

/** The `services.ts` of each feature and API folder picks from these. They include no approver's credentials. */
export type CoreServices = ReturnType<typeof createCoreServices>;

/** Declares each service of the core once. A service gets those before it. */
export function createCoreServices(
  options: CoreOptions,
  {
    pipelineChecks,
    relatedWorkloadSources,
    defaultsSources,
    authorSources,
    replacementSources,
    environmentSources,
    healthChecks,
  }: {
    pipelineChecks: readonly PipelineCheck[];
    relatedWorkloadSources: readonly RelatedWorkloadSource[];
    defaultsSources: readonly DefaultsSource[];
    authorSources: readonly AuthorSource[];
    replacementSources: readonly ReplacementSource[];
    environmentSources: readonly EnvironmentSource[];
    healthChecks: ReadonlyArray<() => boolean>;
  },
  limits: StartLimits,
) {
  const base = withPolicies(withStores(withSettings(options)));
  const { clusters, history, clock } = base;
  const liveWorkloads = new LiveWorkloads(base);
  const members = new GroupMembership(base);
  const cachedAuth = withReadAuthCache(base);
  const roles = new RoleResolver({ ...base, ...cachedAuth, members });
  const authorized = {
    ...base,
    ...cachedAuth,
    ...createPermissions({
      ...base,
      ...cachedAuth,
      roles,
      clusters,
      loadWorkloads: refs => loadResources(refs, { liveWorkloads, history }),
    }),
    liveWorkloads,
    members,
    roles,
    pipelineChecks,
    relatedWorkloadSources,
    defaultsSources,
    authorSources,
    replacementSources,
    environmentSources,
    healthChecks,
    admit: createAdmit(base.stops, limits, {
      ...base,
      evaluate: (target, input) => evaluatePolicies(base, target, input),
      readGateFacts: (store, gate) => readGateFacts({ ...base, store }, gate),
    }),
  };
  return {
    ...authorized,
    approverValidator: new ApproverValidator(authorized),
    artifactCache: new ArtifactReadCache(clock),
    attempts: new AttemptReader(authorized),
    audience: new ActiveViewers(clock),
    callers: new CallerResolver(authorized),
    lookUpCreator: (ref: string) => lookUpCreator(authorized, ref),
    findLabeledUsers: (labels: readonly string[]) =>
      findLabeledUsers(authorized, labels),
    targets: new CatalogTargets(authorized),
  };
}

function withSettings({ backstage, db, config, edges }: CoreOptions) {
  const { clusterClients, artifactStores, policy, openRegoEngine, clock } =
    edges;
  const clusters: Clusters = new Map(
    clusterClients.map(({ store }) => [store.name, store]),
  );
  const secrets = [
    config.integrityKey,
    ...config.retiredIntegrityKeys,
    ...listConfigSecrets(config),
  ];
  return {
    ...backstage,
    notifications: new NotificationSender(backstage.notifications),
    /** The secrets in app-config. `getSecrets` adds those of a namespace. */
    configSecrets: secrets,
    clusterClients,
    artifactStores,
    policy,
    openRegoEngine,
    clock,
    db,
    config,
    clusters,
    sealer: new HmacSealer(config.integrityKey, config.retiredIntegrityKeys),
    metrics: new Metrics(),
    settings: config.settings,
    approvalsConfig: config.approvals,
    portalUrl: config.portalUrl,
    retentionMs: config.history.retentionMs,
    artifactTimeoutMs: config.artifacts.timeoutMs,
    policyTimeoutMs: config.policy.timeoutMs,
    /** Globs of the namespaces that templates may create. */
    newNamespaces: config.provisioning.namespaces,
    getArtifactStore({ cluster, namespace }: NamespaceRef) {
      const store = clusters.get(cluster);
      return store
        ? artifactStores.forNamespace(store, namespace)
        : createUnreadableStore(describeRemovedCluster(cluster));
    },
    /** The values that no log of this namespace may show. */
    async getSecrets({ cluster, namespace }: NamespaceRef) {
      const store = clusters.get(cluster);
      const own = store && (await artifactStores.listSecrets(store, namespace));
      return [...secrets, ...(own ?? [])];
    },
  };
}

function withStores(base: ReturnType<typeof withSettings>) {
  const { db, clock, config } = base;
  const restores = new RestoreGuard({ ...base, clusters: base.clusterClients });
  const history = new DatabaseHistory(db, base.configSecrets);
  const usageStore = new UsageStore(db);
  const wakeUps = new WakeUpStore(base);
  const execution: ExecutionServices = {
    actionStore: new ActionStore(db, clock, restores, wakeUps),
    wakeUps,
    requests: new RequestStore(db),
    restores,
    withoutPeople: config.approvals.withoutPeople,
    registry: new BackstageActions({
      ...base,
      pluginSources: config.pluginSources,
      templates: new ScaffolderTemplates(base),
    }),
  };
  return {
    ...base,
    execution,
    usageStore,
    autoApprovals: new AutoApprovalStore(db, restores),
    gateEvaluations: new GateEvaluationStore(db),
    history,
    liveSearchValues: new LiveSearchValues(history, base.configSecrets),
    jobs: new JobStore(db),
    launchKeys: new LaunchKeyStore(db),
    writeReceipts: new WriteReceiptStore(db),
    objections: new ObjectionStore(db),
    policyChanges: new PolicyChangeStore(db),
    repairs: new RepairStore(db),
    retiredPipelines: new RetiredPipelineStore(db),
    revocations: new RevocationLog(base.clusterClients),
    stops: new StopRegistry(base),
    trials: new TrialStore(db),
    usage: new UsageCollector({ ...base, store: usageStore }),
  };
}

function withPolicies(base: ReturnType<typeof withStores>) {
  const { db, clock, config, policy } = base;
  const policies = {
    ...base,
    orphanedPolicies: new OrphanedPolicies(base),
    policyHealth: new PolicyHealth({ ...base, engine: policy }),
    policyHolds: new PolicyHolds(
      new LegacyPolicyStore(db, clock),
      policy instanceof RegoPolicyEvaluator ? config.policy.file : undefined,
    ),
  };
  const openEngine = () => base.openRegoEngine(PIPELINE_POLICY_MS);
  return {
    ...policies,
    clusterClients: base.clusterClients.map(client => ({
      ...client,
      pipelinePolicies: new PipelinePolicies({
        ...policies,
        store: client.store,
        openEngine,
      }),
    })),
  };
}
