import type { Config } from '@backstage/config';

/** Backstage names its resolvers like `emailMatchingUserEntityProfileEmail`. */
const BUILT_IN_RESOLVER = /"resolver":"(\w+MatchingUserEntity\w+)"/;

/** Says so if the config requires a claim, but signs users in with a resolver that can't add one. */
export function findSignInProblem(
  root: Config,
  requiredClaim: string | undefined,
): string | undefined {
  const providers = JSON.stringify(root.getOptional('auth.providers') ?? {});
  const resolver = BUILT_IN_RESOLVER.exec(providers)?.[1];
  return (
    requiredClaim &&
    resolver &&
    `Nobody who signs in with the resolver ${resolver} will be able to decide at a gate, unless your backend wraps it: decisions need the claim "${requiredClaim}", which keeps MCP clients from deciding, and Backstage's own resolvers add none. Add it as docs/how-to/connect-an-ai-tool.md shows`
  );
}
