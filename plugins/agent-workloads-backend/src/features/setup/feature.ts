import { SetupChecker } from './SetupChecker';
import type { CoreServices, ExtensionRegistry } from '../../core';

/** Reports what does not work, and how to fix it. */
export function initSetup(
  services: CoreServices,
  extensions: ExtensionRegistry,
): void {
  const { connections: clusters, namespacePermissions } = services;
  const { unknownKeys } = services.config;
  const setup = new SetupChecker({ ...services, clusters, unknownKeys });
  extensions.addRoutes((router, { read }) => {
    router.get(
      '/setup',
      read(async (_req, { credentials }) =>
        setup.report(await namespacePermissions.getVisible(credentials)),
      ),
    );
  });
}
