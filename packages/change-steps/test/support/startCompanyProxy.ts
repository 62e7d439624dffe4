import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { TLSSocket } from 'node:tls';
import { onTestFinished } from 'vitest';
import { findGitea } from './findGitea';

/** A proxy behind which `https://HOST` is the server at `target`, with a certificate that nobody knows. */
export async function startCompanyProxy(
  host: string,
  target: URL,
): Promise<{ url: string; certificate: string }> {
  const cwd = fs.mkdtempSync(join(tmpdir(), 'certificate-'));
  const args = ['cert', '--ca', '--ecdsa-curve', 'P256', '--host', host];
  execFileSync(await findGitea(), args, { cwd, stdio: 'pipe' });
  const cert = fs.readFileSync(join(cwd, 'cert.pem'), 'utf8');
  const key = fs.readFileSync(join(cwd, 'key.pem'));
  fs.rmSync(cwd, { recursive: true });
  const proxy = createServer().on('connect', (_request, socket) => {
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    const client = new TLSSocket(socket, { isServer: true, cert, key });
    const server = connect(Number(target.port), target.hostname);
    pipeline(client, server, client, () => {});
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void proxy.close());
  const { port } = proxy.address() as AddressInfo;
  return { url: `http://127.0.0.1:${port}`, certificate: cert };
}
