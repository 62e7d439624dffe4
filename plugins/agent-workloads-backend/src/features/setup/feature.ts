import { createFeature, type Feature } from '../../core/wiring/createFeature';
import { SetupChecker } from './SetupChecker';

/** Reports what does not work, and how to fix it. `unknownKeys` are the config keys that the backend ignores. */
export function setupFeature(unknownKeys: readonly string[]): Feature {
  return createFeature({
    deps: [
      'approverValidator',
      'approvalsConfig',
      'artifactStores',
      'connections',
      'namespacePermissions',
      'policyHealth',
      'policyUpgrade',
      'execution',
      'settings',
    ],
    init(
      { connections: clusters, namespacePermissions, ...services },
      extensions,
    ) {
      const setup = new SetupChecker({ ...services, clusters, unknownKeys });
      extensions.addRoutes((router, { read }) => {
        router.get(
          '/setup',
          read(async (_req, { credentials }) =>
            setup.report(await namespacePermissions.getVisible(credentials)),
          ),
        );
      });
    },
  });
}
