import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { NotAllowedError } from '@backstage/errors';
import { resolvePerson } from '../permissions/roles/resolvePerson';
import { assertInteractive, assertPerson } from './CallerResolver';

const jwt = (claims: object) =>
  `header.${Buffer.from(JSON.stringify(claims)).toString('base64url')}.proof`;

async function saveRules(
  { token, actor }: { token?: string; actor?: string },
  approvalsConfig: { requiredClaim?: string } = { requiredClaim: 'browser' },
) {
  const services = {
    auth: mockServices.auth(),
    userInfo: mockServices.userInfo(),
    logger: mockServices.logger.mock(),
    members: { getOwnershipRefs: async () => [] },
    approvalsConfig,
  };
  const credentials = {
    ...mockCredentials.user(
      'user:default/ada',
      actor ? { actor: { subject: actor } } : undefined,
    ),
    token,
  };
  const person = await resolvePerson(services, credentials, false);
  assertInteractive(assertPerson({ person }, ''), 'save rules');
}

describe('the required claim', () => {
  it.each([
    ['a token with the claim', { token: jwt({ browser: true }) }],
    [
      'an approved action that this plugin runs',
      { token: jwt({}), actor: 'plugin:agent-workloads' },
    ],
  ])('lets through %s', async (_, caller) => {
    await expect(saveRules(caller)).resolves.toBeUndefined();
  });

  it.each([
    ['a token without it', { token: jwt({ other: true }) }],
    ['a token in which it is false', { token: jwt({ browser: false }) }],
    ['a token that is not a JWT', { token: 'opaque' }],
    ['credentials without a token', {}],
    ['an MCP tool call', { token: jwt({}), actor: 'plugin:mcp-actions' }],
    ['a template step', { token: jwt({}), actor: 'plugin:scaffolder' }],
  ])('refuses %s', async (_, caller) => {
    const attempt = saveRules(caller);
    await expect(attempt).rejects.toThrow(NotAllowedError);
    await expect(attempt).rejects.toThrow('reload the page or sign in again');
  });

  it('is off by default', async () => {
    await expect(saveRules({ token: jwt({}) }, {})).resolves.toBeUndefined();
  });
});
