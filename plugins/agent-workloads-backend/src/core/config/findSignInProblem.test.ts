import { ConfigReader } from '@backstage/config';
import { findSignInProblem } from './findSignInProblem';

it.each([
  [
    'emailMatchingUserEntityProfileEmail',
    'interactive',
    expect.stringMatching(/^Nobody.*"interactive"/),
  ],
  ['emailMatchingUserEntityProfileEmail', undefined, undefined],
  ['companyAccount', 'interactive', undefined],
])(
  'checks the resolver %s against the claim %s',
  (resolver, claim, problem) => {
    const oidc = { production: { signIn: { resolvers: [{ resolver }] } } };
    const config = new ConfigReader({ auth: { providers: { oidc } } });
    expect(findSignInProblem(config, claim)).toEqual(problem);
  },
);
