import type { CleanupServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { createCleanupController } from './createCleanupController';

/** Removes finished workloads from the cluster. The archive keeps them. */
export function initCleanup(
  services: CleanupServices,
  extensions: ExtensionRegistry,
): void {
  extensions.addClusterController(store =>
    createCleanupController(services, store),
  );
}
