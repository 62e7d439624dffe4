import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { agentWorkloadReadPermission as permission } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import type { Request } from 'express';
import { FakeClock } from '../../../testUtils';
import { withReadAuthCache } from './withReadAuthCache';

const ALLOW = { result: AuthorizeResult.ALLOW } as const;

/** Asks for a permission as one person. */
function aReader() {
  const permissions = mockServices.permissions.mock();
  permissions.authorizeConditional.mockResolvedValue([ALLOW]);
  const { httpAuth, ...services } = withReadAuthCache({
    httpAuth: { credentials: async () => mockCredentials.user() as never },
    userInfo: mockServices.userInfo.mock(),
    permissions,
    clock: new FakeClock(),
  });
  const ask = async (authorization: string, method = 'GET') => {
    const req = { method, headers: { authorization } } as Request;
    const credentials = await httpAuth.credentials(req);
    return services.permissions.authorizeConditional([{ permission }], {
      credentials,
    });
  };
  return { ask, asked: permissions.authorizeConditional };
}

it('keeps no error, and shares answers neither between tokens nor with writes', async () => {
  const { ask, asked } = aReader();
  asked.mockRejectedValueOnce(new Error('no connection'));
  await expect(ask('token-1')).rejects.toThrow('no connection');
  expect(await ask('token-1')).toEqual([ALLOW]);
  expect(await ask('token-1')).toEqual([ALLOW]);
  expect(asked).toHaveBeenCalledTimes(2);
  await ask('token-2');
  await ask('token-1', 'POST');
  expect(asked).toHaveBeenCalledTimes(4);
});

it('forgets the oldest token when there are too many', async () => {
  const { ask, asked } = aReader();
  for (let i = 0; i <= 10_001; i++) await ask(`token-${i}`);
  asked.mockClear();
  await ask('token-10001');
  expect(asked).not.toHaveBeenCalled();
  await ask('token-0');
  expect(asked).toHaveBeenCalledTimes(1);
});
