import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { connect } from 'node:net';
import { Readable } from 'node:stream';
import express from 'express';
import { sendFile } from './sendFile';

let server: Server;
afterEach(() => server.close());

it('leaves a reader who takes nothing', async () => {
  const chunk = Buffer.alloc(1024 * 1024);
  const body = Readable.from(
    (function* endless() {
      for (;;) yield chunk;
    })(),
  );
  const app = express();
  app.get('/', (_req, res) =>
    sendFile(
      res,
      {
        serving: {
          contentType: 'application/zip',
          view: 'download',
          attachment: true,
        },
        fileName: 'endless.zip',
        length: Number.MAX_SAFE_INTEGER,
        body,
      },
      { download: true, idleTimeoutMs: 100 },
    ),
  );
  server = createServer(app).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  if (typeof address !== 'object' || !address) throw new Error('no port');
  const reader = connect(address.port, '127.0.0.1').pause();
  reader.on('error', () => {});
  reader.write('GET / HTTP/1.1\r\nHost: a\r\n\r\n');
  await expect(once(body, 'close')).rejects.toThrow('Premature close');
  reader.destroy();
});
