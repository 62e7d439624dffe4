import {
  HttpMethod,
  KubeConfig,
  RequestContext,
} from '@kubernetes/client-node';
import { createAuthenticator } from './createAuthenticator';

const EXPIRY = '2100-01-01T00:00:00Z';

/** Returns a function that gets a request's header from a kubeconfig whose `exec` runs this script. */
function setUp(script: string) {
  const config = new KubeConfig();
  config.loadFromClusterAndUser(
    { name: 'test', server: 'https://api.example', skipTLSVerify: false },
    { name: 'test', exec: { command: 'sh', args: ['-c', script] } },
  );
  const authenticate = createAuthenticator();
  const getHeader = async () => {
    const request = new RequestContext('https://api.example', HttpMethod.GET);
    await authenticate(config, request);
    return request.getHeaders().Authorization;
  };
  return { config, getHeader };
}

afterEach(() => {
  jest.restoreAllMocks();
  jest.useRealTimers();
});

it('runs the command once for concurrent requests, and again when its token has expired', async () => {
  const { getHeader } = setUp(
    `printf '{"status":{"token":"%s","expirationTimestamp":"${EXPIRY}"}}' $$`,
  );
  const [first, ...others] = await Promise.all([1, 2, 3].map(getHeader));
  expect(first).toMatch(/^Bearer \d+$/);
  expect(others).toEqual([first, first]);
  jest.spyOn(Date, 'now').mockReturnValue(Date.parse(EXPIRY));
  const renewed = await getHeader();
  expect(renewed).toMatch(/^Bearer \d+$/);
  expect(renewed).not.toBe(first);
});

it.each([
  ['echo no such role >&2; exit 1', 'no such role'],
  ['echo secret-token', 'its output is not an ExecCredential in JSON'],
])('explains the failure of `%s`', async (script, reason) => {
  await expect(setUp(script).getHeader()).rejects.toMatchObject({
    message: `the kubeconfig's command sh gave no credentials: ${reason}`,
  });
});

it('gives up on a command that hangs, and tries again with the next request', async () => {
  const { config, getHeader } = setUp(`echo '{"status":{"token":"late"}}'`);
  jest
    .spyOn(config, 'applySecurityAuthentication')
    .mockReturnValueOnce(new Promise(() => {}));
  jest.useFakeTimers();
  const hanging = getHeader();
  jest.runAllTimers();
  await expect(hanging).rejects.toThrow('no answer within 20000 ms');
  jest.useRealTimers();
  expect(await getHeader()).toBe('Bearer late');
});
