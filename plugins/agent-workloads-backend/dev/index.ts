import { createBackend } from '@backstage/backend-defaults';
import { mockServices } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';

// Runs only this plugin. CONTRIBUTING.md has the commands.
const backend = createBackend();

// A request without a token comes from user:default/mock.
backend.add(mockServices.auth.factory());
backend.add(mockServices.httpAuth.factory());
backend.add(mockServices.userInfo.factory());
backend.add(catalogServiceMock.factory());

backend.add(import('../src'));

backend.start();
