import { mockCredentials } from '@backstage/backend-test-utils';
import { http, HttpResponse } from 'msw';
import { BASE, portal } from '../__testUtils__';
import { startMockServer } from '../__testUtils__/startMockServer';
import { checkCluster } from './checkCluster';

const server = startMockServer();

it('opens no pull request for an environment that the backend refuses to update', async () => {
  const updateRefusal = 'The run old is unfinished';
  server.use(
    http.get(`${BASE}/environments/embedded/team-a`, () =>
      HttpResponse.json({ pipelines: [], checks: [], updateRefusal }),
    ),
  );
  const ctx = { getInitiatorCredentials: async () => mockCredentials.user() };
  await expect(
    checkCluster(portal, ctx, { cluster: 'embedded', namespace: 'team-a' }),
  ).rejects.toMatchObject({
    name: 'ConflictError',
    message: `No pull request was opened. ${updateRefusal}`,
  });
});
