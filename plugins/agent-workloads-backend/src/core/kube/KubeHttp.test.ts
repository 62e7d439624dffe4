import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { KubeConfig } from '@kubernetes/client-node';
import { KubeHttp } from './KubeHttp';

it('loads its credentials again when the server refuses them, and then waits a while', async () => {
  const seen: Array<string | undefined> = [];
  const server = createServer((request, response) => {
    seen.push(request.headers.authorization);
    response.writeHead(seen.length === 2 ? 200 : 401).end('{"fine":true}');
  });
  await new Promise<void>(resolve => {
    server.listen(0, '127.0.0.1', resolve);
  });
  const { port } = server.address() as AddressInfo;
  let loads = 0;
  const http = new KubeHttp(() => {
    loads += 1;
    const config = new KubeConfig();
    config.loadFromClusterAndUser(
      { name: 'test', server: `http://127.0.0.1:${port}`, skipTLSVerify: true },
      { name: 'test', token: `token-${loads}` },
    );
    return config;
  });
  expect(await http.request({ path: '/' })).toEqual({ fine: true });
  expect(seen).toEqual(['Bearer token-1', 'Bearer token-2']);
  await expect(http.request({ path: '/' })).rejects.toThrow();
  expect(seen).toHaveLength(3);
  server.closeAllConnections();
  server.close();
});
