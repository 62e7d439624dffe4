import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { connect, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { inspect } from 'node:util';
// eslint-disable-next-line @backstage/no-forbidden-package-imports -- the backend's own tests can't load the S3 server
import { S3ArtifactStore } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/storage/artifacts/S3ArtifactStore';
import { startS3 } from '@agent-workloads/dev-cluster/src/services/s3/startS3';
import type { Service } from '@agent-workloads/dev-cluster/src/services/Service';
import {
  CERTIFICATE,
  KEY,
} from '@agent-workloads/dev-cluster/test/loopbackCertificate';
import { freePort } from '@agent-workloads/dev-cluster/test/ports';
import { PutObjectCommand, S3Client } from '@aws-sdk/client-s3';
import {
  afterAll,
  afterEach,
  beforeAll,
  describe,
  expect,
  it,
  vi,
} from 'vitest';

const LOCATION = { bucket: 'artifacts', key: 'run/plan ü.txt' };
const CLIENT = {
  region: 'us-east-1',
  forcePathStyle: true,
  credentials: { accessKeyId: 'key', secretAccessKey: 'secret' },
};
const { signal } = new AbortController();
const dir = mkdtempSync(join(tmpdir(), 'agent-workloads-s3-'));
const originalAgents = [http.globalAgent, https.globalAgent] as const;

let s3: Service;
let proxyUrl: string;
let tlsUrl: string;
let proxied = 0;
/** The status with which the proxy refuses everything. */
let refusal: number | undefined;

const forwardToS3: http.RequestListener = ({ url = '', headers }, res) => {
  const { pathname, search } = new URL(url, s3.endpoint);
  http.get(
    `${s3.endpoint}${pathname}${search}`,
    { headers, agent: new http.Agent() },
    answer =>
      answer.pipe(res.writeHead(answer.statusCode ?? 502, answer.headers)),
  );
};
const tlsServer = https.createServer(
  { cert: CERTIFICATE, key: KEY },
  forwardToS3,
);
const proxy = http
  .createServer((req, res) => {
    proxied += 1;
    if (refusal) res.writeHead(refusal).end('<h1>Blocked</h1>');
    else forwardToS3(req, res);
  })
  .on('connect', (_, socket) => {
    proxied += 1;
    socket.on('error', () => {});
    if (refusal) {
      socket.end(`HTTP/1.1 ${refusal} Blocked\r\n\r\n`);
      return;
    }
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    const origin = connect(Number(new URL(tlsUrl).port), '127.0.0.1');
    socket.pipe(origin.on('error', () => {})).pipe(socket);
  });

async function listen(server: http.Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Does what Node.js does at startup with `NODE_USE_ENV_PROXY=1`. */
function setUpProxy(NO_PROXY = ''): void {
  const proxyEnv = { HTTP_PROXY: proxyUrl, HTTPS_PROXY: proxyUrl, NO_PROXY };
  http.globalAgent = new http.Agent({ proxyEnv });
  https.globalAgent = new https.Agent({ proxyEnv, ca: CERTIFICATE });
}

async function read(endpoint: string, useProxy: boolean): Promise<string> {
  const store = new S3ArtifactStore({ ...CLIENT, endpoint, useProxy });
  try {
    const { body } = await store.read(LOCATION, { signal, range: 'bytes=2-' });
    expect(await store.list(LOCATION, { signal, limit: 9 })).toHaveLength(1);
    return await text(body);
  } finally {
    store.close();
  }
}

beforeAll(async () => {
  s3 = await startS3({
    dir,
    port: await freePort(),
    credentials: { accessKey: 'key', secretKey: 'secret' },
    buckets: [LOCATION.bucket],
  });
  const client = new S3Client({ ...CLIENT, endpoint: s3.endpoint });
  await client.send(
    new PutObjectCommand({
      Bucket: LOCATION.bucket,
      Key: LOCATION.key,
      Body: '1 to add',
    }),
  );
  client.destroy();
  proxyUrl = `http://me:password@${await listen(proxy)}`;
  tlsUrl = `https://${await listen(tlsServer)}`;
});

afterEach(() => {
  [http.globalAgent, https.globalAgent] = originalAgents;
  [proxied, refusal] = [0, undefined];
});

afterAll(async () => {
  proxy.close();
  tlsServer.close();
  await s3.stop();
  rmSync(dir, { recursive: true, force: true });
});

it('connects to S3 directly without useProxy', async () => {
  setUpProxy();
  expect(await read(s3.endpoint, false)).toBe('to add');
  expect(proxied).toBe(0);
});

describe.each([
  ['HTTP', () => s3.endpoint],
  ['HTTPS', () => tlsUrl],
])('S3 over %s with useProxy', (_, getEndpoint) => {
  it("takes Backstage's proxy, and leaves it to other plugins", async () => {
    setUpProxy();
    const destroy = vi.fn();
    http.globalAgent.destroy = destroy;
    https.globalAgent.destroy = destroy;
    expect(await read(getEndpoint(), true)).toBe('to add');
    expect(proxied).toBe(3);
    expect(destroy).not.toHaveBeenCalled();
  });

  it('honors NO_PROXY', async () => {
    setUpProxy('127.0.0.1');
    expect(await read(getEndpoint(), true)).toBe('to add');
    expect(proxied).toBe(0);
  });

  it("doesn't take the proxy's refusal for a missing file, or show its password", async () => {
    setUpProxy();
    refusal = 404;
    const error: unknown = await read(getEndpoint(), true).catch(each => each);
    expect(error).toMatchObject({
      name: 'ServiceUnavailableError',
      message: expect.stringMatching(/HTTP 404.*Backstage's proxy/),
    });
    expect(inspect(error)).not.toContain('password');
  });
});
