import {
  ANNOTATIONS,
  inventoryEntityName,
  shortDigest,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getErrorMessage } from '../../core/domain/text';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { repeat } from '../../core/runtime/repeat';
import type { Service } from '../../core/runtime/Service';
import type { NetworkServices } from './services';
import { buildNotificationScope } from '../notifications';
import { findBlockedApiServer } from './checkNetwork';
import { readEnvironmentNetwork, tryRead } from './readEnvironmentNetwork';

const POLL_INTERVAL_MS = 30_000;

async function reportIfBlocked(
  { logger, notifications }: NetworkServices,
  store: ClusterStore,
  { namespace, annotations }: ObjectMeta,
): Promise<void> {
  const environment = await readEnvironmentNetwork(store, namespace);
  const { settings, namespaceUid } = environment;
  if (!settings.hasStrictRules) return;
  for (const reading of [environment.policies, environment.apiServer])
    if ('problem' in reading) throw new Error(reading.problem);
  const problem = findBlockedApiServer(environment);
  if (!problem) return;
  const cluster = store.name;
  logger.error('Network rules block the API server', {
    cluster,
    namespace,
    problem,
  });
  const owner = annotations?.[ANNOTATIONS.owner];
  if (!owner) return;
  await notifications.send({
    to: owner,
    scope: buildNotificationScope(
      'api-server',
      namespaceUid,
      shortDigest(problem),
    ),
    topic: 'run-result',
    severity: 'high',
    title: `Runs in ${namespace} can't reach the Kubernetes API server`,
    description: problem,
    link: `/catalog/default/resource/${inventoryEntityName(
      cluster,
      namespace,
    )}`,
  });
}

/** Tells an environment's owner when the API server has moved out of its rules, because runs then hang without an error. */
export function createApiServerMonitor(
  services: NetworkServices,
  store: ClusterStore,
): Service {
  let endpoints = '';
  const checked = new Set<string>();
  let stopPolling: (() => void) | undefined;

  async function check() {
    const environments = store.environments
      .list()
      .filter(({ data }) => data?.bucket);
    if (environments.length === 0) return;
    // Setup reports it if the backend may not read them.
    const reading = await tryRead(store.network.readApiServerEndpoints());
    if ('problem' in reading || reading.value.addresses.length === 0) return;
    const current = JSON.stringify(reading.value);
    if (current !== endpoints) checked.clear();
    endpoints = current;
    for (const { metadata } of environments) {
      if (checked.has(metadata.namespace)) continue;
      try {
        await reportIfBlocked(services, store, metadata);
        checked.add(metadata.namespace);
      } catch (error) {
        services.logger.warn('Failed to check network rules', {
          namespace: metadata.namespace,
          error: getErrorMessage(error),
        });
      }
    }
  }

  return {
    start() {
      stopPolling = repeat(services.clock, POLL_INTERVAL_MS, check);
    },
    async stop() {
      stopPolling?.();
    },
  };
}
