import { ConfigReader } from '@backstage/config';
import { NotAllowedError, NotFoundError } from '@backstage/errors';
import type { OidcAuthResult } from '@backstage/plugin-auth-backend-module-oidc-provider';
import type {
  AuthResolverCatalogUserQuery,
  OAuthAuthenticatorResult,
  SignInResolver,
} from '@backstage/plugin-auth-node';
import type { JsonObject } from '@backstage/types';

type Claims = Record<string, unknown>;

interface Settings {
  /** A claim that never changes, and the annotation of users that has its value. */
  claim: string;
  annotation: string;
  /** Whether an address counts although the provider does not say that it has verified it. */
  trustEmail: boolean;
}

/** The ways to find a person in the catalog, in their order, and what helps if none finds them. */
function waysFor(claims: Claims, { claim, annotation, trustEmail }: Settings) {
  const { [claim]: id, email, email_verified: verified } = claims;
  // Some providers write the answer as a text. "No" always counts.
  const isTrusted = String(verified ?? trustEmail) === 'true';
  const queries: AuthResolverCatalogUserQuery[] = [];
  const repairs: string[] = [];
  if (typeof id === 'string' && id) {
    queries.push({ annotations: { [annotation]: id } });
    repairs.push(`give your user the annotation ${annotation}: ${id}`);
  } else repairs.push(`let the provider send the claim ${claim}`);
  if (typeof email === 'string' && isTrusted) {
    queries.push({ filter: { kind: 'User', 'spec.profile.email': email } });
    repairs.push(`give your user the address ${email}`);
  } else if (typeof email === 'string' && verified === undefined)
    repairs.push(
      `set AGENT_WORKLOADS_OIDC_TRUST_EMAIL, because the provider does not say that ${email} is verified`,
    );
  else if (typeof email === 'string')
    repairs.push(`let the provider verify ${email}`);
  return { queries, repairs };
}

/** Finds people by a claim, or else by an address that nobody else can have entered at the provider. */
export function companyAccount(
  options: JsonObject = {},
): SignInResolver<OAuthAuthenticatorResult<OidcAuthResult>> {
  const config = new ConfigReader(options);
  const settings = {
    claim: config.getOptionalString('claim') ?? 'sub',
    annotation:
      config.getOptionalString('annotation') ?? 'agent-workloads.io/subject',
    trustEmail: config.getOptionalBoolean('trustEmail') ?? false,
  };
  return async ({ result: { fullProfile } }, context) => {
    const { tokenset, userinfo } = fullProfile;
    const claims = { ...(tokenset.id_token && tokenset.claims()), ...userinfo };
    const { queries, repairs } = waysFor(claims, settings);
    for (const query of queries) {
      try {
        return await context.signInWithCatalogUser(query);
      } catch (error) {
        // eslint-disable-next-line no-restricted-syntax -- the portal brings its own Backstage
        if (!NotFoundError.is(error)) throw error;
      }
    }
    throw new NotAllowedError(
      `The portal finds no user for you in its catalog. An administrator can ${repairs.join(
        ', or ',
      )}`,
    );
  };
}
