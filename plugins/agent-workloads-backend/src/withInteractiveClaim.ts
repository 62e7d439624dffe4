import type {
  AuthProviderFactory,
  AuthResolverContext,
} from '@backstage/plugin-auth-node';
import { DEFAULT_CLAIM } from './core/config/approvalsConfig';

/**
 * Adds the claim `interactive` to every token that a provider's sign-in resolvers issue. Backstage issues the tokens of
 * MCP clients without a resolver, so they lack it. See `agentWorkloads.approvals.requiredClaim`.
 * @public
 */
export function withInteractiveClaim(
  factory: AuthProviderFactory,
): AuthProviderFactory {
  return options =>
    factory({ ...options, resolverContext: addClaim(options.resolverContext) });
}

function addClaim(context: AuthResolverContext): AuthResolverContext {
  const issueToken: AuthResolverContext['issueToken'] = ({ claims }) =>
    context.issueToken({ claims: { ...claims, [DEFAULT_CLAIM]: true } });
  return {
    issueToken,
    findCatalogUser: query => context.findCatalogUser(query),
    resolveOwnershipEntityRefs: entity =>
      context.resolveOwnershipEntityRefs(entity),
    async signInWithCatalogUser(query, options) {
      // This method takes no custom claims, so replace its token with one for the same identity.
      const { identity } = await context.signInWithCatalogUser(query, options);
      if (!identity) throw new Error('The sign-in returned no identity');
      return issueToken({
        claims: {
          sub: identity.userEntityRef,
          ent: identity.ownershipEntityRefs,
        },
      });
    },
  };
}
