import type { Request } from 'express';
import type { NamespaceRef } from '../../core/api/permissions/namespaceResource';
import { getClusterOrThrow } from '../../core/kube/Clusters';
import { findCreationTime } from '../../core/kube/findJobOrigin';
import type { NetworkServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { listUntestedSecrets } from '../provisioning';
import { checkSharedValues } from './checkNetworkSetup';
import { createApiServerMonitor } from './createApiServerMonitor';
import { previewNetwork } from './previewNetwork';
import { pruneTrials } from './pruneTrials';
import { TrialFollower } from './TrialFollower';
import { getEnvironmentTrial, startEnvironmentTrial } from './trialOperations';

const PATH = '/environments/:cluster/:namespace';

function toRef({ params }: Request): NamespaceRef {
  const { cluster = '', namespace = '' } = params;
  return { cluster, namespace };
}

/** Checks the network rules of environments, and tests environments with trial runs. */
export function initNetwork(
  services: NetworkServices,
  extensions: ExtensionRegistry,
): void {
  for (const { cluster } of services.config.provisioning.sharedServices)
    for (const { what, reason } of checkSharedValues(services, cluster))
      services.logger.warn(what, { cluster, reason });

  const follower = new TrialFollower(services);
  extensions.addService(follower);
  extensions.addService({
    start: () =>
      services.scheduler.scheduleTask({
        id: 'prune-environment-trials',
        frequency: { days: 1 },
        initialDelay: { minutes: 10 },
        timeout: { minutes: 30 },
        fn: () => pruneTrials(services),
      }),
  });
  extensions.addClusterController(store =>
    createApiServerMonitor(services, store),
  );
  extensions.addEnvironmentSource(async environments => {
    const findTrial = await services.trials.loadLatest();
    return environments.map(view => {
      const store = getClusterOrThrow(services.clusters, view.cluster);
      const names = listUntestedSecrets(
        services,
        { store, namespace: view.namespace },
        findTrial(view, findCreationTime(store, { namespace: view.namespace })),
      ).map(({ secret }) => secret.name);
      return names.length > 0 ? { ...view, untestedSecrets: names } : view;
    });
  });
  extensions.addRoutes((router, { read, mutate }) => {
    router.post(
      `${PATH}/network-preview`,
      read((req, caller) =>
        previewNetwork({ ...services, ...caller }, toRef(req), req.body.values),
      ),
    );
    router.get(
      `${PATH}/trial`,
      read((req, caller) =>
        getEnvironmentTrial({ ...services, ...caller }, toRef(req)),
      ),
    );
    router.post(
      `${PATH}/trial`,
      mutate(req => ({
        eventId: 'environment-trial',
        act: caller =>
          startEnvironmentTrial(
            { ...services, ...caller },
            toRef(req),
            follower,
          ),
      })),
    );
  });
}
