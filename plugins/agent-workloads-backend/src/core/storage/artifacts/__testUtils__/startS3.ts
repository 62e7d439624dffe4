import { createServer, type RequestListener } from 'node:http';

/** A server that answers like an S3 store, on a port below the ephemeral range. */
export async function startS3(answer: RequestListener) {
  const server = createServer(answer);
  const close = () => {
    server.closeAllConnections();
    server.close();
  };
  for (let port = 24_000; port < 25_000; port += 1) {
    const isFree = await new Promise<boolean>(resolve => {
      server.once('error', () => resolve(false));
      server.listen(port, '127.0.0.1', () => resolve(true));
    });
    if (isFree) return { port, url: `http://127.0.0.1:${port}`, close };
  }
  throw new Error('No port between 24000 and 25000 is free');
}
