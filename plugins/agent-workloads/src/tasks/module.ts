import {
  ApiBlueprint,
  createFrontendModule,
  discoveryApiRef,
  fetchApiRef,
  identityApiRef,
} from '@backstage/frontend-plugin-api';
import { scmIntegrationsApiRef } from '@backstage/integration-react';
import { scaffolderApiRef } from '@backstage/plugin-scaffolder-react';
import { ScaffolderClientWithApprovals } from './ScaffolderClientWithApprovals';

/**
 * Shows scaffolder tasks that are waiting for approval as waiting instead of
 * failed. It overrides the scaffolder's API, so you must add it to the app's
 * features explicitly.
 *
 * @alpha
 */
export const scaffolderModuleWaitingTasks = createFrontendModule({
  pluginId: 'scaffolder',
  extensions: [
    ApiBlueprint.make({
      params: defineParams =>
        defineParams({
          api: scaffolderApiRef,
          deps: {
            discoveryApi: discoveryApiRef,
            scmIntegrationsApi: scmIntegrationsApiRef,
            fetchApi: fetchApiRef,
            identityApi: identityApiRef,
          },
          factory: deps => new ScaffolderClientWithApprovals(deps),
        }),
    }),
  ],
});
