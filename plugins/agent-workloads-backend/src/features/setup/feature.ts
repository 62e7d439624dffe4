import { createFeature, type Feature } from '../../core/wiring/createFeature';
import { Setup } from './Setup';

/** Reports what does not work, and how to repair it. `unknownKeys` are the config keys that the backend ignores. */
export function setupFeature(unknownKeys: readonly string[]): Feature {
  return createFeature({
    deps: [
      'absentApprovers',
      'approvalsConfig',
      'artifactStores',
      'connections',
      'namespacePermissions',
      'policyHealth',
      'portal',
      'settings',
    ],
    init(
      { connections: clusters, namespacePermissions, ...services },
      extensions,
    ) {
      const setup = new Setup({ ...services, clusters, unknownKeys });
      extensions.addRoutes((router, { read }) => {
        router.get(
          '/setup',
          read(async (_req, { credentials }) =>
            setup.report(await namespacePermissions.visible(credentials)),
          ),
        );
      });
    },
  });
}
