import { json } from 'node:stream/consumers';
import { createBackend } from '@backstage/backend-defaults';
import {
  coreServices,
  createBackendModule,
  createBackendPlugin,
} from '@backstage/backend-plugin-api';
import {
  authProvidersExtensionPoint,
  createProxyAuthenticator,
  createProxyAuthProviderFactory,
} from '@backstage/plugin-auth-node';

/** Signs in whoever a header names, because the guest can't both ask and approve. */
const signIn = createBackendModule({
  pluginId: 'auth',
  moduleId: 'development',
  register: reg =>
    reg.registerInit({
      deps: { providers: authProvidersExtensionPoint },
      async init({ providers }) {
        const authenticator = createProxyAuthenticator({
          defaultProfileTransform: async (_: string) => ({ profile: {} }),
          initialize() {},
          authenticate: async ({ req }) => ({
            result: req.header('x-development-user') ?? '',
          }),
        });
        providers.registerProvider({
          providerId: 'development',
          factory: createProxyAuthProviderFactory({
            authenticator,
            signInResolver: ({ result }, ctx) =>
              ctx.signInWithCatalogUser({ entityRef: result }),
          }),
        });
      },
    }),
});

/** Lists what was sent to it. The real plugin would install a library that RHDH lacks. */
const notifications = createBackendPlugin({
  pluginId: 'notifications',
  register: reg =>
    reg.registerInit({
      deps: { router: coreServices.httpRouter },
      async init({ router }) {
        const sent: unknown[] = [];
        router.use(async (req, res) => {
          if (req.method === 'POST') sent.push(await json(req));
          res.json(sent);
        });
      },
    }),
});

export const backend = createBackend();
backend.add(signIn);
backend.add(notifications);
