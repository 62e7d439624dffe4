import { NotFoundError } from '@backstage/errors';
import { companyAccount } from './companyAccount';

const email = 'ada@example.com';
const KNOWN = [
  { filter: { kind: 'User', 'spec.profile.email': email } },
  { annotations: { 'agent-workloads.io/subject': 'known' } },
  { annotations: { 'graph.microsoft.com/user-id': 'object-1' } },
].map(query => JSON.stringify(query));

function signIn(userinfo: object, options = {}, idToken?: object) {
  const tokenset = { id_token: idToken && 'token', claims: () => idToken };
  const fullProfile = { tokenset, userinfo: { sub: 'other', ...userinfo } };
  const context = {
    async signInWithCatalogUser(query: object) {
      if (KNOWN.includes(JSON.stringify(query))) return 'signed in';
      throw new NotFoundError('User not found');
    },
  };
  return companyAccount(options)(
    { result: { fullProfile } } as never,
    context as never,
  );
}

it.each([
  ['a verified address', { email, email_verified: true }, {}],
  [
    'an address that is verified in words',
    { email, email_verified: 'true' },
    {},
  ],
  [
    'an address that the administrator trusts',
    { email },
    { trustEmail: 'true' },
  ],
  ['the subject', { sub: 'known' }, {}],
])('finds people by %s', async (_, userinfo, options) => {
  expect(await signIn(userinfo, options)).toBe('signed in');
});

it('finds people by another claim, which only the ID token has', async () => {
  const options = { claim: 'oid', annotation: 'graph.microsoft.com/user-id' };
  expect(await signIn({}, options, { oid: 'object-1' })).toBe('signed in');
  await expect(signIn({}, options)).rejects.toThrow('send the claim oid');
});

it('does not trust an address by itself, and says what an administrator can do', async () => {
  await expect(signIn({ email })).rejects.toThrow(
    /agent-workloads.io\/subject: other, or set AGENT_WORKLOADS_OIDC_TRUST_EMAIL/,
  );
});

it.each([false, 'false'])(
  'never trusts an address that is not verified: %j',
  async verified => {
    const userinfo = { email, email_verified: verified };
    await expect(signIn(userinfo, { trustEmail: true })).rejects.toThrow(
      `let the provider verify ${email}`,
    );
  },
);
