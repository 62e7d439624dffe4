import type { CoreServices } from '../../core/wiring/createCoreServices';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { createCleanupController } from './createCleanupController';

/** Removes finished workloads from the cluster. The archive keeps them. */
export function initCleanup(
  services: CoreServices,
  extensions: ExtensionRegistry,
): void {
  extensions.addClusterController(store =>
    createCleanupController(services, store),
  );
}
