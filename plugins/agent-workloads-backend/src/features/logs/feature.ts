import { createFeature, type Feature } from '../../core/wiring/createFeature';
import { AuthorizedEvents } from './AuthorizedEvents';
import { AuthorizedLogs } from './AuthorizedLogs';
import { addLogRoutes } from './router';

/** Serves the logs of steps and the Kubernetes events of runs, without secrets. */
export function logsFeature(): Feature {
  return createFeature({
    deps: [
      'clusters',
      'permissions',
      'getSecrets',
      'getArtifactStore',
      'workloads',
    ],
    init(services, extensions) {
      const logs = new AuthorizedLogs(services);
      const events = new AuthorizedEvents(services);
      extensions.addRoutes((router, helpers) =>
        addLogRoutes(router, { ...helpers, logs, events }),
      );
    },
  });
}
