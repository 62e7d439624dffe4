import { readFileSync } from 'node:fs';
import { resolvePackagePath } from '@backstage/backend-plugin-api';
import type { SetupServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { createSetupCheck } from './createSetupCheck';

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

function readVersion(): string {
  const file = resolvePackagePath(
    '@agent-workloads/backstage-plugin-agent-workloads-backend',
    'package.json',
  );
  return JSON.parse(readFileSync(file, 'utf8')).version;
}
