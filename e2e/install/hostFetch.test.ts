import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { rm, writeFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import {
  CERTIFICATE,
  KEY,
} from '@agent-workloads/dev-cluster/test/loopbackCertificate';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { ensureHostNode } from '../../scripts/lib/hostNode';
import { createPortal } from './createPortal';

const answerWith = (route: string): Server =>
  createTlsServer({ cert: CERTIFICATE, key: KEY }, (_, response) =>
    response.setHeader('connection', 'close').end(JSON.stringify(route)),
  );
const origin = answerWith('direct');
// Every tunnel ends at another server, so that the answer tells the route.
const tunnelEnd = answerWith('proxy');
const proxy = createServer().on('connect', (_, socket) => {
  socket.write('HTTP/1.1 200 OK\r\n\r\n');
  tunnelEnd.emit('connection', socket);
});

let node: string;
let portal: string;
let originUrl: string;
let proxyUrl: string;

async function listen(server: Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

async function probe(
  args: string[],
  env: Record<string, string> = {},
): Promise<{ answers: string[]; dispatcher?: string }> {
  const script = join(import.meta.dirname, 'hostFetchProbe.mts');
  const { stdout } = await promisify(execFile)(node, [script, ...args], {
    cwd: portal,
    // Not this process's variables, which may name another proxy.
    env: { NODE_ENV: 'production', ...env },
  });
  return JSON.parse(stdout);
}

beforeAll(async () => {
  node = await ensureHostNode();
  portal = await createPortal();
  await writeFile(join(portal, 'ca.pem'), CERTIFICATE);
  originUrl = `https://${await listen(origin)}`;
  proxyUrl = `http://${await listen(proxy)}`;
});

afterAll(async () => {
  origin.close();
  proxy.close();
  await rm(portal, { recursive: true, force: true });
});

// Recent versions of Node.js 24 hide the fault, because they also set the key that undici 8 looks for.
describe('the packages on Node.js 22', () => {
  const trust = { NODE_EXTRA_CA_CERTS: 'ca.pem' };

  it("keep the proxy of the host's fetch", async () => {
    const env = { ...trust, NODE_USE_ENV_PROXY: '1', HTTPS_PROXY: proxyUrl };
    const { answers } = await probe(['--url', originUrl], env);
    expect(answers).toEqual(['proxy']);
  });

  it("keep the host's own dispatcher", async () => {
    expect(
      await probe(['--url', originUrl, '--own-dispatcher'], trust),
    ).toEqual({ answers: ['direct'], dispatcher: 'HostDispatcher' });
  });

  it("leave the host Node's default dispatcher if it has set none", async () => {
    expect(await probe(['--url', originUrl], trust)).toEqual({
      answers: ['direct'],
      dispatcher: 'Agent',
    });
  });

  it("reach a cluster with its kubeconfig's CA and proxy-url", async () => {
    const ca = { 'certificate-authority': 'ca.pem' };
    const clusters = [ca, { ...ca, 'proxy-url': proxyUrl }, {}];
    const args: string[] = [];
    for (const [index, cluster] of clusters.entries()) {
      const name = 'test';
      const path = join(portal, `kubeconfig-${index}`);
      const kubeconfig = {
        clusters: [{ name, cluster: { server: originUrl, ...cluster } }],
        users: [{ name, user: { token: 'only-for-tests' } }],
        contexts: [{ name, context: { cluster: name, user: name } }],
        'current-context': name,
      };
      await writeFile(path, stringify(kubeconfig));
      args.push('--kubeconfig', path);
    }
    const { answers } = await probe(args);
    expect(answers).toEqual(['direct', 'proxy', 'DEPTH_ZERO_SELF_SIGNED_CERT']);
  });
});
