import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { request } from 'node:http';
import { createServer, type Server } from 'node:https';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { companyCertificate } from './support/companyCertificate';
import { Bucket } from './support/faults/Bucket';
import {
  addressOf,
  createFaultEnvironment,
  credentialsOf,
  nodeAddress,
} from './support/faults/FaultEnvironment';
import { HeldSite, shelf } from './support/faults/HeldSite';
import { PipelineRun } from './support/faults/PipelineRun';
import { freePort } from './support/faults/ports';
import { KubeApi } from './support/KubeApi';

const TOKEN = 'session-of-today';
const admin = KubeApi.asAdmin();
const namespace = `company-store-${Date.now().toString(36)}`;
let bucket: Bucket;
let store: Server;
let site: HeldSite;

/** The real object store behind TLS. It refuses tokens, so this server checks the token, and signs the request again without it. */
async function openStore(node: string, tls: { cert: string; key: string }) {
  const target = await addressOf(admin, 's3');
  store = createServer(tls, async (incoming, answer) => {
    const { method = 'GET', url: path = '/' } = incoming;
    const {
      authorization: _,
      'x-amz-security-token': token,
      ...rest
    } = incoming.headers;
    if (token !== TOKEN) {
      answer.writeHead(403).end('<Error><Code>InvalidToken</Code></Error>');
      return;
    }
    const headers = await bucket.sign(
      method,
      path,
      rest as Record<string, string>,
    );
    const onward = request({ ...target, method, path, headers }, response =>
      response.pipe(
        answer.writeHead(response.statusCode ?? 502, response.headers),
      ),
    );
    incoming.pipe(onward.on('error', () => answer.destroy()));
  });
  const port = await freePort(node);
  await once(store.listen(port, node), 'listening');
  return `https://${node}:${port}`;
}

beforeAll(async () => {
  const node = await nodeAddress(admin);
  const tls = companyCertificate(`IP:${node}`);
  const keys = await credentialsOf(admin, 's3');
  bucket = new Bucket(namespace, await addressOf(admin, 's3'), keys);
  await bucket.create();
  site = await HeldSite.open(node, shelf(2));
  await createFaultEnvironment(admin, {
    namespace,
    bucket: bucket.name,
    allowedHosts: [site.host],
    values: {
      s3Endpoint: await openStore(node, tls),
      serviceCidrs: [`${node}/32`],
      s3OwnAuthority: true,
      s3TemporaryKeys: true,
    },
    storeKeys: { cacert: tls.cert, sessiontoken: TOKEN },
  });
}, 60_000);

afterAll(async () => {
  await admin.delete(`/api/v1/namespaces/${namespace}`);
  await site?.close();
  store?.closeAllConnections();
  store?.close();
  await bucket?.remove();
});

it('lets Argo and the steps use a store with a certificate of its own and temporary keys', async () => {
  const run = await PipelineRun.submit(admin, {
    namespace,
    jobId: 'job',
    workloadUid: randomUUID(),
    targetUrls: [`${site.origin}/`],
  });
  // Argo writes what the scraper made, and reads it for this step.
  const { phase } = await run.untilStep('dom', undefined, 180_000);
  expect([phase, await run.reason('dom')]).toEqual(['Succeeded', '']);
  const stored = Object.keys(await bucket.list()).join('\n');
  expect(stored).toMatch(/\/dom\/proposal\.json$/m);
  expect(stored).toMatch(/\/logs\/.*main\.log$/m);
  await run.remove();
}, 240_000);
