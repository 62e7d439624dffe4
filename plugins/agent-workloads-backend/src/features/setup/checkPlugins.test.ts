import { createBackendPlugin } from '@backstage/backend-plugin-api';
import { mockServices, startTestBackend } from '@backstage/backend-test-utils';
import { checkActionSources, checkNotifications } from './checkPlugins';

/** A Backstage with these plugins. */
async function aBackstage(...pluginIds: string[]) {
  const auth = mockServices.auth.mock({
    listPublicServiceKeys: async () => ({ keys: [] }),
  });
  const plugins = pluginIds.map(pluginId =>
    createBackendPlugin({
      pluginId,
      register: reg => reg.registerInit({ deps: {}, async init() {} }),
    }),
  );
  const { server } = await startTestBackend({
    features: [auth.factory, ...plugins],
  });
  return {
    getBaseUrl: async (id: string) =>
      `http://localhost:${server.port()}/api/${id}`,
  };
}

afterEach(() => jest.restoreAllMocks());

it('tells whether the notifications plugin is installed', async () => {
  expect(await checkNotifications(await aBackstage('notifications'))).toEqual({
    what: 'Backstage’s notifications plugin is installed',
    healthy: true,
  });
  expect(await checkNotifications(await aBackstage('catalog'))).toMatchObject({
    what: 'Nobody gets notifications',
    warning: true,
  });
});

it.each([
  [new Response('<h1>Sign in</h1>'), 'status 200'],
  [new Response('{}', { status: 503 }), 'status 503'],
  [new TypeError('fetch failed', { cause: new Error('refused') }), 'refused'],
])('says when that can’t be told: %#', async (answer, reason) => {
  jest.spyOn(global, 'fetch').mockImplementation(async () => {
    if (answer instanceof Response) return answer;
    throw answer;
  });
  const discovery = { getBaseUrl: async () => 'http://localhost' };
  expect(await checkNotifications(discovery)).toMatchObject({
    unchecked: true,
    reason: expect.stringContaining(reason),
  });
});

it('asks for the scaffolder’s actions only if it is installed', async () => {
  const usage = { onlyConnected: false, hasRequests: true };
  const check = async (plugin: string) =>
    checkActionSources(await aBackstage(plugin), ['agent-workloads'], usage);
  expect(await check('scaffolder')).toMatchObject([
    { healthy: false, reason: expect.stringContaining('Add scaffolder to') },
  ]);
  expect(await check('catalog')).toMatchObject([{ healthy: true }]);
});
