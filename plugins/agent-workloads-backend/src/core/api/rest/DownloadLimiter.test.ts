import { once } from 'node:events';
import { type AddressInfo, connect } from 'node:net';
import { mockCredentials } from '@backstage/backend-test-utils';
import express, { type Response } from 'express';
import { DownloadLimiter } from './DownloadLimiter';

const adam = mockCredentials.user('user:default/adam');

/** Answers responses of a real server; the test decides when their clients disconnect. */
async function startServer() {
  const app = express();
  const waiting: Array<(res: Response) => void> = [];
  app.get('/', (_req, res) => waiting.shift()?.(res));
  const server = app.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  return {
    async open() {
      const opened = new Promise<Response>(resolve => waiting.push(resolve));
      const client = connect(port, '127.0.0.1');
      client.write('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n');
      return { client, res: await opened };
    },
    stop: () => {
      server.closeAllConnections();
      server.close();
    },
  };
}

it('does not count readers that left before their turn', async () => {
  const server = await startServer();
  const readers = new DownloadLimiter();
  const gone = await server.open();
  gone.client.destroy();
  await once(gone.res, 'close');
  for (let i = 0; i < 20; i++) readers.acquire(adam, gone.res);
  const here = await server.open();
  expect(() => readers.acquire(adam, here.res)).not.toThrow();
  server.stop();
});
