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
import { Members } from './core/api/gates/Members';
import { ObjectionStore } from './core/storage/ObjectionStore';
import { ArtifactStores, S3ArtifactStore } from './core/api/artifacts';
import { loadSigner } from './features/attestation/Signer';
import { CONFIG_KEYS } from './core/config/configKeys.generated';
import { ROOT } from './core/config/configValues';
import { readConfig } from './core/config/readConfig';
import { secretsIn } from './core/config/secretsIn';
import { unknownKeys } from './core/config/unknownKeys';
import { systemClock as clock } from './core/runtime/Clock';
import { createApi } from './core/wiring/createApi';
import { messageOf } from './core/domain/text';
import { DatabaseHistory } from './core/storage/history';
import { HmacSealer, loadKey } from './core/config/integrity';
import { Metrics } from './core/reconciler/metrics/Metrics';
import { readDatabaseMetrics } from './core/reconciler/metrics/readDatabaseMetrics';
import { NoticeLog } from './features/notifications/NoticeLog';
import { Notifier } from './features/notifications/Notifier';
import { openCluster } from './core/wiring/openCluster';
import { addOwnEngines, PolicyEngines, PolicyHealth } from './core/policy';
import { GateCases } from './core/policy/GateCases';
import { LeftOverPolicies } from './core/policy/LeftOverPolicies';
import { PolicyChanges } from './core/policy/PolicyChanges';
import { RegoEngine } from './core/policy/RegoEngine';
import {
  ACTION_SERVICES,
  BackstageActions,
} from './core/execution/BackstageActions';
import { Templates } from './core/execution/Templates';
import { WorkTable } from './core/storage/WorkTable';
import { createOperator } from './core/reconciler';
import { RequestTable } from './features/requests/RequestTable';
import { RestoreGuard } from './core/storage/restore/RestoreGuard';
import { RulePasses } from './features/policies/RulePasses';
import { AbsentApprovers } from './core/api/workloads/AbsentApprovers';

const NOT_CONFIGURED = `Agent Workloads is not configured. Add the section "${ROOT}" to app-config.yaml; the README of the backend plugin shows an example.`;

/** A trial judges many gates at once. */
const TRIAL_MS = 30_000;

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
        signals: signalsServiceRef,
        userInfo: coreServices.userInfo,
      },
      async init({ config: rootConfig, database, lifecycle, ...services }) {
        const { httpRouter, logger } = services;
        const turnOff = (reason: string) =>
          httpRouter.use(() => {
            throw new ServiceUnavailableError(reason);
          });
        if (!rootConfig.has(ROOT)) {
          logger.warn(NOT_CONFIGURED);
          turnOff(NOT_CONFIGURED);
          return;
        }
        let basis: ReturnType<typeof prepare>;
        try {
          basis = prepare(rootConfig, policyEngines);
        } catch (error) {
          // An error here would keep the whole Backstage from getting ready.
          const reason = `Agent Workloads is off: ${messageOf(
            error,
          )}. Correct the config, and start the backend again`;
          logger.error(reason);
          turnOff(reason);
          return;
        }
        const { config, integrityKey, policy, signer } = basis;
        const unknown = unknownKeys(rootConfig.get(ROOT), CONFIG_KEYS);
        for (const key of unknown)
          logger.warn(
            `The portal does not know ${ROOT}.${key} in the config, and ignores it. Correct the name, or remove it`,
          );
        const { s3, environmentEndpoint, timeoutMs } = config.artifacts;
        const sealer = new HmacSealer(integrityKey);
        const history = await DatabaseHistory.create(database);
        const db = await database.getClient();
        const gateCases = new GateCases(db);
        const policyChanges = new PolicyChanges(db);
        const leftOvers = new LeftOverPolicies({
          cases: gateCases,
          changes: policyChanges,
        });
        const policyHealth = new PolicyHealth({
          engine: policy,
          clock,
          logger,
        });
        // Trials have their own thread, so that none delays a gate.
        const trialRego = new RegoEngine({
          settings: config.policy.settings,
          timeoutMs: TRIAL_MS,
        });
        const sharedStore = s3 && new S3ArtifactStore(s3);
        const artifactStores = new ArtifactStores({
          shared: sharedStore,
          environmentEndpoint,
        });
        const clusters = config.clusters.map(cluster =>
          openCluster(cluster, config, {
            keyFingerprint: sealer.fingerprint,
            leftOvers,
            changes: policyChanges,
            clock,
            logger,
          }),
        );
        const members = new Members({ ...services, clock });
        const restores = new RestoreGuard({ db, clusters, clock, logger });
        const shared = {
          clusters,
          history,
          sealer,
          artifactStores,
          portal: {
            requests: new RequestTable(db),
            work: new WorkTable(db, clock, restores),
            restores,
            withoutPeople: config.approvals.withoutPeople,
            registry: new BackstageActions({
              ...services,
              pluginSources: config.pluginSources,
              templates: new Templates(services),
            }),
          },
          members,
          absentApprovers: new AbsentApprovers({ members, logger }),
          settings: config.settings,
          gateSeconds: config.gateSeconds,
          clock,
          logger,
        };
        const notices = {
          ...services,
          ...shared,
          log: new NoticeLog(db),
          timeZone: config.settings.timeZone,
          artifactTimeoutMs: timeoutMs,
        };
        const metrics = new Metrics();
        const operator = createOperator({
          ...shared,
          metrics,
          ...config.reconciler,
          policy,
          policyTimeoutMs: config.policy.timeoutMs,
          artifactTimeoutMs: timeoutMs,
          gateCases,
          policyChanges,
          objections: new ObjectionStore(db),
          rulePasses: new RulePasses(db, restores),
          retentionMs: config.history.retentionMs,
          notifierFor: store => new Notifier(store, notices),
        });
        const api = createApi({
          ...services,
          ...shared,
          signer,
          secrets: [integrityKey, ...secretsIn(config)],
          unknownKeys: unknown,
          approvalsConfig: config.approvals,
          portalUrl: config.portalUrl,
          db,
          policyHealth,
          policies: {
            cases: gateCases,
            changes: policyChanges,
            leftOvers,
            rego: trialRego,
            platform: policy,
          },
        });
        httpRouter.use(api.router);
        httpRouter.addAuthPolicy({
          path: '/health',
          allow: 'unauthenticated',
        });

        lifecycle.addStartupHook(() => {
          api.signals.start();
          api.inventory.start();
          api.webhooks.start();
          api.actionRunner.start();
          api.digests.start();
          operator.start();
          restores.start();
          metrics.watch({
            clusters,
            health: () => operator.health(),
            now: () => clock.now(),
          });
          metrics.watchDatabase(() =>
            readDatabaseMetrics(db, clusters, clock.now()),
          );
          // Logs a wrong policy address now, not at the first gate.
          void policyHealth.read();
          clusters.forEach(cluster => cluster.start());
        });
        lifecycle.addShutdownHook(async () => {
          api.answers.stop();
          api.signals.stop();
          api.inventory.stop();
          api.digests.stop();
          await Promise.all(
            [operator, api.webhooks, api.actionRunner, restores].map(part =>
              part.stop(),
            ),
          );
          await Promise.all(
            [...clusters, policy, trialRego].map(part => part.stop()),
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
  addOwnEngines(policyEngines, config.policy);
  return {
    config,
    integrityKey,
    signer: loadSigner(config.signing),
    policy: policyEngines.open(config.policy),
  };
}
