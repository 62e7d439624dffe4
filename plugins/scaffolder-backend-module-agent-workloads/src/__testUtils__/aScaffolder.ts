import type { BackendFeature } from '@backstage/backend-plugin-api';
import {
  mockCredentials,
  mockServices,
  startTestBackend,
} from '@backstage/backend-test-utils';
import type { Entity } from '@backstage/catalog-model';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import scaffolderPlugin from '@backstage/plugin-scaffolder-backend';
import scaffolderModule from '../index';

/** Starts Backstage's scaffolder with our actions. `features` has the portal and other actions. */
export async function aScaffolder(
  templates: Entity[],
  features: BackendFeature[],
  taskRecovery = { enabled: true },
) {
  const backend = await startTestBackend({
    features: [
      scaffolderPlugin,
      scaffolderModule,
      ...features,
      catalogServiceMock.factory({ entities: templates }),
      mockServices.rootConfig.factory({
        data: {
          scaffolder: { taskRecovery },
          agentWorkloads: { approvals: { cluster: 'a', namespace: 'b' } },
        },
      }),
    ],
  });
  // On a busy machine, the server could close an idle connection just as a client reuses it.
  backend.server.keepAliveTimeout = 0;
  return {
    stop: () => backend.stop(),
    /** Asks the scaffolder as Rita. */
    async call(path: string, body?: object) {
      const url = `http://localhost:${backend.server.port()}/api/scaffolder/v2`;
      const answer = await fetch(`${url}${path}`, {
        method: body ? 'POST' : 'GET',
        headers: {
          Authorization: mockCredentials.user.header('user:default/rita'),
          'Content-Type': 'application/json',
        },
        body: JSON.stringify(body),
      });
      return answer.json();
    },
  };
}
