import {
  coreServices,
  createBackendPlugin,
} from '@backstage/backend-plugin-api';
import { PLUGIN_ID } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { policyEnginesExtensionPoint } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { ServiceUnavailableError } from '@backstage/errors';
import type { Config } from '@backstage/config';
import { catalogServiceRef } from '@backstage/plugin-catalog-node';
import { eventsServiceRef } from '@backstage/plugin-events-node';
import { notificationService } from '@backstage/plugin-notifications-node';
import { scaffolderServiceRef } from '@backstage/plugin-scaffolder-node';
import { signalsServiceRef } from '@backstage/plugin-signals-node';
import { GroupMembership } from './core/api/gates/GroupMembership';
import { ObjectionStore } from './core/storage/ObjectionStore';
import { CONFIG_KEYS } from './core/config/configKeys.generated';
import { CONFIG_ROOT_KEY } from './core/config/configValues';
import { readConfig } from './core/config/readConfig';
import { listConfigSecrets } from './core/config/listConfigSecrets';
import { findUnknownConfigKeys } from './core/config/findUnknownConfigKeys';
import { systemClock as clock } from './core/runtime/Clock';
import { createApi } from './core/wiring/createApi';
import { getErrorMessage } from './core/domain/text';
import { DatabaseHistory } from './core/storage/history';
import { HmacSealer, loadKey } from './core/config/integrity';
import { Metrics } from './core/reconciler/metrics/Metrics';
import { readDatabaseMetrics } from './core/reconciler/metrics/readDatabaseMetrics';
import { openCluster } from './core/wiring/openCluster';
import { addBuiltInEngines, PolicyEngines, PolicyHealth } from './core/policy';
import { GateEvaluationStore } from './core/policy/GateEvaluationStore';
import { OrphanedPolicies } from './core/policy/OrphanedPolicies';
import { PolicyChangeStore } from './core/policy/PolicyChangeStore';
import { RegoPolicyEvaluator } from './core/policy/RegoPolicyEvaluator';
import { LegacyPolicyStore } from './core/policy/upgrade/LegacyPolicyStore';
import { PolicyUpgrade } from './core/policy/upgrade/PolicyUpgrade';
import {
  ACTION_SERVICES,
  BackstageActions,
} from './core/execution/BackstageActions';
import { ScaffolderTemplates } from './core/execution/ScaffolderTemplates';
import { ActionStore } from './core/storage/ActionStore';
import { createControllerManager } from './core/reconciler';
import { RestoreGuard } from './core/storage/restore/RestoreGuard';
import { ApproverValidator } from './core/api/workloads/ApproverValidator';
import { ArtifactStores } from './core/storage/artifacts/ArtifactStores';
import { S3ArtifactStore } from './core/storage/artifacts/S3ArtifactStore';
import { schedulePruning } from './core/wiring/schedulePruning';
import { createFeatures } from './features';

const NOT_CONFIGURED = `Agent Workloads is not configured. Add the section "${CONFIG_ROOT_KEY}" to app-config.yaml; the README of the backend plugin shows an example.`;

/**
 * Runs agent workloads: reconciles them in the clusters, and serves the API.
 * @public
 */
export const agentWorkloadsPlugin = createBackendPlugin({
  pluginId: PLUGIN_ID,
  register(reg) {
    const policyEngines = new PolicyEngines();
    reg.registerExtensionPoint(policyEnginesExtensionPoint, policyEngines);
    reg.registerInit({
      deps: {
        ...ACTION_SERVICES,
        auditor: coreServices.auditor,
        auth: coreServices.auth,
        catalog: catalogServiceRef,
        config: coreServices.rootConfig,
        database: coreServices.database,
        events: eventsServiceRef,
        httpAuth: coreServices.httpAuth,
        httpRouter: coreServices.httpRouter,
        lifecycle: coreServices.lifecycle,
        logger: coreServices.logger,
        notifications: notificationService,
        permissions: coreServices.permissions,
        permissionsRegistry: coreServices.permissionsRegistry,
        scaffolder: scaffolderServiceRef,
        scheduler: coreServices.scheduler,
        signals: signalsServiceRef,
        userInfo: coreServices.userInfo,
      },
      async init({ config: rootConfig, database, lifecycle, ...services }) {
        const { httpRouter, logger } = services;
        const disable = (reason: string) =>
          httpRouter.use(() => {
            throw new ServiceUnavailableError(reason);
          });
        if (!rootConfig.has(CONFIG_ROOT_KEY)) {
          logger.warn(NOT_CONFIGURED);
          disable(NOT_CONFIGURED);
          return;
        }
        let prepared: ReturnType<typeof prepare>;
        try {
          prepared = prepare(rootConfig, policyEngines);
        } catch (error) {
          // Throwing here would keep the whole Backstage backend from becoming ready.
          const reason = `Agent Workloads is off: ${getErrorMessage(
            error,
          )}. Correct the config, and start the backend again`;
          logger.error(reason);
          disable(reason);
          return;
        }
        const { config, integrityKey, policy, unknownKeys, features } =
          prepared;
        for (const key of unknownKeys)
          logger.warn(
            `Ignoring unknown config key ${CONFIG_ROOT_KEY}.${key}. Correct the name, or remove it`,
          );
        const { s3, environmentEndpoint, timeoutMs } = config.artifacts;
        const sealer = new HmacSealer(integrityKey);
        const history = await DatabaseHistory.create(database);
        const db = await database.getClient();
        const gateEvaluations = new GateEvaluationStore(db);
        const policyChanges = new PolicyChangeStore(db);
        const orphanedPolicies = new OrphanedPolicies({
          gateEvaluations,
          policyChanges,
        });
        const isBuiltIn = policy instanceof RegoPolicyEvaluator;
        const policyUpgrade = new PolicyUpgrade({
          ...{ gateEvaluations, policyChanges, history },
          ...config.policy,
          file: isBuiltIn ? config.policy.file : undefined,
          legacyPolicies: new LegacyPolicyStore(db, clock),
        });
        const policyStarted = isBuiltIn && policy.start(policyUpgrade);
        const policyHealth = new PolicyHealth({
          engine: policy,
          clock,
          logger,
        });
        const sharedStore = s3 && new S3ArtifactStore(s3);
        const artifactStores = new ArtifactStores({
          shared: sharedStore,
          environmentEndpoint,
        });
        const clusters = config.clusters.map(cluster =>
          openCluster(cluster, config, {
            keyFingerprint: sealer.fingerprint,
            orphanedPolicies,
            policyChanges,
            policyUpgrade,
            clock,
            logger,
          }),
        );
        const members = new GroupMembership({ ...services, clock });
        const restores = new RestoreGuard({ db, clusters, clock, logger });
        const actionStore = new ActionStore(db, clock, restores);
        const shared = {
          ...{ history, sealer, artifactStores, policy, gateEvaluations },
          ...{ clock, logger, settings: config.settings },
          artifactTimeoutMs: timeoutMs,
        };
        const api = createApi({
          ...services,
          ...shared,
          ...{
            features,
            db,
            members,
            policyHealth,
            policyChanges,
            orphanedPolicies,
            policyUpgrade,
          },
          connections: clusters,
          execution: {
            actionStore,
            restores,
            withoutPeople: config.approvals.withoutPeople,
            registry: new BackstageActions({
              ...services,
              pluginSources: config.pluginSources,
              templates: new ScaffolderTemplates(services),
            }),
          },
          approverValidator: new ApproverValidator({ members, logger }),
          approvalsConfig: config.approvals,
          gateSeconds: config.gateSeconds,
          newNamespaces: config.provisioning.namespaces,
          portalUrl: config.portalUrl,
          secrets: [integrityKey, ...listConfigSecrets(config)],
        });
        const { extensions } = api;
        const metrics = new Metrics();
        const controllerManager = createControllerManager({
          ...shared,
          ...config.reconciler,
          clusters,
          metrics,
          execution: api.execution,
          policyTimeoutMs: config.policy.timeoutMs,
          objections: new ObjectionStore(db),
          autoApprovalLedger: extensions.autoApprovalLedger,
          targets: extensions.targets,
          usage: extensions.usage,
          clusterControllers: extensions.clusterControllers,
          startGuards: extensions.startGuards,
          stops: extensions.stops,
        });
        await schedulePruning({
          ...{ history, clock, logger, scheduler: services.scheduler },
          retentionMs: config.history.retentionMs,
          pruners: [
            ...[gateEvaluations, policyChanges, actionStore].map(
              store => (before: Date) => store.prune(before),
            ),
            ...extensions.pruners,
          ],
        });
        const background = [
          ...[api.signals, api.inventory, api.actionRunner],
          ...[controllerManager, restores, ...extensions.services],
        ];
        await policyStarted;
        httpRouter.use(api.router);
        httpRouter.addAuthPolicy({
          path: '/health',
          allow: 'unauthenticated',
        });

        lifecycle.addStartupHook(async () => {
          const started = background.map(service => service.start?.());
          metrics.watch({
            clusters,
            health: () => controllerManager.health(),
            now: () => clock.now(),
          });
          metrics.watchDatabase(() =>
            readDatabaseMetrics(db, clusters, clock.now()),
          );
          // Logs a wrong policy address now, not at the first gate.
          void policyHealth.read();
          clusters.forEach(cluster => cluster.start());
          await Promise.all(started);
        });
        lifecycle.addShutdownHook(async () => {
          await Promise.all(background.map(service => service.stop?.()));
          await Promise.all(
            [...clusters, policy, policyUpgrade].map(part => part.stop()),
          );
          artifactStores.close();
          sharedStore?.close();
        });
      },
    });
  },
});

/** Reads everything that an administrator can get wrong. Throws with the path of the wrong value. */
function prepare(rootConfig: Config, policyEngines: PolicyEngines) {
  const config = readConfig(rootConfig);
  const integrityKey = loadKey(config.integrity);
  const unknownKeys = findUnknownConfigKeys(
    rootConfig.get(CONFIG_ROOT_KEY),
    CONFIG_KEYS,
  );
  addBuiltInEngines(policyEngines, config.policy);
  return {
    config,
    integrityKey,
    unknownKeys,
    features: createFeatures(config, unknownKeys),
    policy: policyEngines.open(config.policy),
  };
}
