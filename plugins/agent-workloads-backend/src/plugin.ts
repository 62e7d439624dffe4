import {
  coreServices,
  createBackendPlugin,
} from '@backstage/backend-plugin-api';
import { PLUGIN_ID } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { policyEnginesExtensionPoint } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { ServiceUnavailableError } from '@backstage/errors';
import { Router } from 'express';
import type { Config } from '@backstage/config';
import { CONFIG_ROOT_KEY } from './core/config/configValues';
import { getErrorMessage } from './core/domain/text';
import { addBuiltInEngines, PolicyEngines } from './core/policy/PolicyEngines';
import { RegoPolicyEvaluator } from './core/policy/RegoPolicyEvaluator';
import { BACKSTAGE_SERVICES } from './core/wiring/backstageServices';
import { findDatabaseProblem } from './core/storage/findDatabaseProblem';
import { migrate } from './core/storage/history/migrate';
import { openEdges } from './core/wiring/edges';
import { createBackend } from './createBackend';
import { findSignInProblem } from './core/config/findSignInProblem';
import { loadConfig, type LoadedConfig } from './core/config/loadConfig';
import { loadSigner } from './features/attestation/Signer';

const NOT_CONFIGURED = `Agent Workloads is not configured. Add the section "${CONFIG_ROOT_KEY}" to app-config.yaml; the README of the backend plugin shows an example.`;

/**
 * The Agent Workloads backend plugin. It runs the controllers for the configured clusters, and serves the REST
 * API.
 * @public
 */
export const agentWorkloadsPlugin = createBackendPlugin({
  pluginId: PLUGIN_ID,
  register(reg) {
    const policyEngines = new PolicyEngines();
    reg.registerExtensionPoint(policyEnginesExtensionPoint, policyEngines);
    reg.registerInit({
      deps: {
        ...BACKSTAGE_SERVICES,
        rootConfig: coreServices.rootConfig,
        database: coreServices.database,
        httpRouter: coreServices.httpRouter,
        lifecycle: coreServices.lifecycle,
      },
      async init({
        rootConfig,
        database,
        httpRouter,
        lifecycle,
        ...backstage
      }) {
        const { logger } = backstage;
        httpRouter.addAuthPolicy({ path: '/health', allow: 'unauthenticated' });
        // The card on entity pages hides itself by the first words of these reasons.
        const disable = (reason: string) =>
          httpRouter.use(createDisabledRouter(reason));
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
        const { config, policy, signer } = prepared;
        const signInProblem = findSignInProblem(
          rootConfig,
          config.approvals.requiredClaim,
        );
        if (signInProblem) logger.warn(signInProblem);
        for (const key of config.unknownKeys)
          logger.warn(
            `Ignoring unknown config key ${CONFIG_ROOT_KEY}.${key}. Correct the name, or remove it`,
          );
        const db = await database.getClient();
        const databaseProblem = findDatabaseProblem(db);
        if (databaseProblem) {
          const reason = `Agent Workloads is off: ${databaseProblem}`;
          logger.error(reason);
          disable(reason);
          return;
        }
        if (policy instanceof RegoPolicyEvaluator) {
          // Connected jobs may never reach a gate.
          if (hasConnections(config)) policy.deferLoading();
          // OPA starts in its own thread, while this one migrates the database and builds the routes.
          void policy.compile();
        }
        if (!database.migrations?.skip) await migrate(db);
        const edges = openEdges(config, { policy, logger });
        const backend = createBackend({ backstage, db, config, edges, signer });
        if (policy instanceof RegoPolicyEvaluator)
          await policy.start(backend.services.policyHolds);
        httpRouter.use(backend.router);
        lifecycle.addStartupHook(async () => {
          // The services listen to the caches before these fill.
          await Promise.all([backend.start(), edges.start()]);
        });
        lifecycle.addShutdownHook(async () => {
          await backend.stop();
          await edges.stop();
        });
      },
    });
  },
});

/** Answers every request with 503. The health check needs no credentials, so nothing under its path gives the reason. */
function createDisabledRouter(reason: string): Router {
  return Router()
    .use('/health', (_req, res) => {
      res.status(503).json({ healthy: false });
    })
    .use(() => {
      throw new ServiceUnavailableError(reason);
    });
}

/** Reads everything that an administrator can get wrong. Throws with the path of the wrong value. */
function prepare(rootConfig: Config, policyEngines: PolicyEngines) {
  const config = loadConfig(rootConfig);
  const signer = loadSigner(config.signing);
  addBuiltInEngines(policyEngines, config.policy);
  return { config, signer, policy: policyEngines.open(config.policy) };
}

function hasConnections(config: LoadedConfig): boolean {
  return (
    config.connectedNamespaces.length + config.connectionPatterns.length > 0
  );
}
