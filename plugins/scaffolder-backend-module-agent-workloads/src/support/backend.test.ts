import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { getDirectUserOptions } from './backend';

it.each([undefined, { subject: 'plugin:mcp-actions' }])(
  'calls as the person only if nobody started the task for them: %j',
  async actor => {
    const auth = mockServices.auth();
    const credentials = mockCredentials.user('user:default/petra', { actor });
    const ctx = { getInitiatorCredentials: async () => credentials };
    const { token } = await getDirectUserOptions({ auth }, ctx);
    expect(token?.startsWith('mock-user-token')).toBe(actor === undefined);
  },
);
