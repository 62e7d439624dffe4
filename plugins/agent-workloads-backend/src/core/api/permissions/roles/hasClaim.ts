import type { BackstageCredentials } from '@backstage/backend-plugin-api';

/**
 * True if the token that Backstage verified for these credentials has the claim, with a value other than `false`,
 * `null`, `0` or an empty string.
 *
 * Backstage has no public API for custom claims. The userinfo endpoint is no substitute: it returns the claims of the
 * user's last sign-in, whichever token asks. So this reads the token that the auth service keeps on the credentials,
 * and returns false if there is none. Cookies and on-behalf-of calls carry a limited token without custom claims.
 */
export function hasClaim(
  credentials: BackstageCredentials,
  claim: string,
): boolean {
  const token = 'token' in credentials ? credentials.token : undefined;
  if (typeof token !== 'string') return false;
  const [, payload = ''] = token.split('.');
  try {
    const claims = JSON.parse(Buffer.from(payload, 'base64url').toString());
    return Object.hasOwn(claims, claim) && Boolean(claims[claim]);
  } catch {
    // A custom auth service may use tokens that are not JWTs.
    return false;
  }
}
