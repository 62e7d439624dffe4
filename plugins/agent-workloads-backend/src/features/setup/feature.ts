import type { SetupServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { createSetupCheck } from './createSetupCheck';
import { readVersion } from '../../core/runtime/installerCommands';

/** Reports what does not work, and how to fix it. */
export function initSetup(
  services: SetupServices,
  extensions: ExtensionRegistry,
): void {
  const checkSetup = createSetupCheck(services);
  extensions.addRoutes((router, { read }) => {
    router.get(
      '/setup',
      read(async (_req, { credentials }) => ({
        version: readVersion(),
        ...(await checkSetup(
          await services.namespacePermissions.getVisible(credentials),
          await services.callers.resolvePerson(credentials),
          credentials,
        )),
      })),
    );
  });
}
