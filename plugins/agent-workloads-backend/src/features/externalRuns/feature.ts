import type { ExternalRunServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { createDiscoveryController } from './createDiscoveryController';
import { pruneUnwatchedRuns } from './pruneUnwatchedRuns';
import { createAllRunsController } from './createAllRunsController';

/** Brings the suspended Workflows of connected namespaces into the inbox, whoever started them, and with `showAllRuns` all others into the list. */
export function initExternalRuns(
  services: ExternalRunServices,
  extensions: ExtensionRegistry,
): void {
  extensions.addClusterController(store =>
    createDiscoveryController(services, store),
  );
  extensions.addClusterController(store =>
    createAllRunsController(services, store),
  );
  extensions.addPruner(before => pruneUnwatchedRuns(services, before));
}
