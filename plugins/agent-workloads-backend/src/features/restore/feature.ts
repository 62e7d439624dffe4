import type { RestoreServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { createRebuildController } from './createRebuildController';

/** Rebuilds History from the cluster after the database was restored or replaced. */
export function initRestore(
  services: RestoreServices,
  extensions: ExtensionRegistry,
): void {
  extensions.addClusterController(store =>
    createRebuildController(services, store),
  );
}
