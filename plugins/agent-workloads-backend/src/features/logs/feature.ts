import { AuthorizedEvents } from './AuthorizedEvents';
import { AuthorizedLogs } from './AuthorizedLogs';
import { addLogRoutes } from './router';
import type { CoreServices, ExtensionRegistry } from '../../core';

/** Serves the logs of steps and the Kubernetes events of runs, without secrets. */
export function initLogs(
  services: CoreServices,
  extensions: ExtensionRegistry,
): void {
  const logs = new AuthorizedLogs(services);
  const events = new AuthorizedEvents(services);
  extensions.addRoutes((router, helpers) =>
    addLogRoutes(router, { ...helpers, logs, events }),
  );
}
