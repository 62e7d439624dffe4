import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import { sha256Hex } from '../../../core/domain/digest';
import type { Clock } from '../../../core/runtime/Clock';
import { GitServers } from '../GitServers';

export const OPEN = {
  state: 'open',
  merged: false,
  mergeable: true,
  head: { sha: 'abc' },
};
export const MERGED = { ...OPEN, state: 'closed', merged: true };

type Reply = {
  status?: number;
  headers?: Record<string, string>;
  body?: object;
};

/** The API of git.example.com. A real socket, because redirects and conditional requests are up to `fetch`. */
export async function startGitServer(clock: Clock) {
  const replies = new Map<string, Reply>();
  const requests: Array<
    Pick<IncomingMessage, 'url' | 'method' | 'headers'> & {
      at: number;
      status: number;
    }
  > = [];
  const server = createServer(({ url = '', method, headers }, response) => {
    const checks = { state: 'pending', total_count: 0, check_runs: [] };
    const [, reply = { body: url.includes('/commits/') ? checks : OPEN }] =
      [...replies].find(([path]) => url.includes(path)) ?? [];
    const text = JSON.stringify(reply.body ?? {});
    const etag = `"${sha256Hex(text)}"`;
    const status =
      reply.status ?? (headers['if-none-match'] === etag ? 304 : 200);
    requests.push({ url, method, headers, status, at: clock.now().getTime() });
    response.writeHead(status, { etag, ...reply.headers }).end(text);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const baseUrl = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const entry = {
    host: 'git.example.com',
    baseUrl,
    apiBaseUrl: `${baseUrl}/api`,
    token: 's3cret',
    password: 's3cret',
  };
  return {
    replies,
    requests,
    as: (provider: string, change: object = {}) =>
      new GitServers(() =>
        ScmIntegrations.fromConfig(
          new ConfigReader({
            integrations: { [provider]: [{ ...entry, ...change }] },
          }),
        ),
      ),
    stop: () => server.close().closeAllConnections(),
  };
}
