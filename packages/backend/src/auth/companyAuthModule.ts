import { withInteractiveClaim } from '@agent-workloads/backstage-plugin-agent-workloads-backend';
import { createBackendModule } from '@backstage/backend-plugin-api';
import {
  oidcAuthenticator,
  oidcSignInResolvers,
} from '@backstage/plugin-auth-backend-module-oidc-provider';
import {
  authProvidersExtensionPoint,
  createOAuthProviderFactory,
} from '@backstage/plugin-auth-node';
import { companyAccount } from './companyAccount';

/** Backstage keeps a session only with a refresh token. Most providers give none without this scope. */
const OFFLINE = 'offline_access';

/** Asks for the scope unless the provider says that it does not know it: Google would refuse the sign-in. */
function withLastingSessions(isWanted: boolean): typeof oidcAuthenticator {
  return {
    ...oidcAuthenticator,
    async start(input, context) {
      const { client } = await context.promise;
      const known = client.issuer.metadata.scopes_supported;
      const isKnown = !Array.isArray(known) || known.includes(OFFLINE);
      const more = isWanted && isKnown ? [OFFLINE] : [];
      const scope = [...new Set([...input.scope.split(' '), ...more])].join(
        ' ',
      );
      return oidcAuthenticator.start({ ...input, scope }, context);
    },
  };
}

/** Backstage's provider for OpenID Connect, with sessions that last and one more resolver. */
export const companyAuthModule = createBackendModule({
  pluginId: 'auth',
  moduleId: 'company',
  register(reg) {
    reg.registerInit({
      deps: { providers: authProvidersExtensionPoint },
      async init({ providers }) {
        const isWanted =
          process.env.AGENT_WORKLOADS_OIDC_OFFLINE_ACCESS !== 'false';
        providers.registerProvider({
          providerId: 'oidc',
          factory: withInteractiveClaim(
            createOAuthProviderFactory({
              authenticator: withLastingSessions(isWanted),
              signInResolverFactories: {
                ...oidcSignInResolvers,
                companyAccount,
              },
            }),
          ),
        });
      },
    });
  },
});
