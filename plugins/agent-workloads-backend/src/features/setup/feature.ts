import type { CoreServices, ExtensionRegistry } from '../../core';
import { createSetupCheck } from './createSetupCheck';

/** Reports what does not work, and how to fix it. */
export function initSetup(
  services: CoreServices,
  extensions: ExtensionRegistry,
): void {
  const checkSetup = createSetupCheck(services);
  extensions.addRoutes((router, { read }) => {
    router.get(
      '/setup',
      read(async (_req, { credentials }) =>
        checkSetup(await services.namespacePermissions.getVisible(credentials)),
      ),
    );
  });
}
