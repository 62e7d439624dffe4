import { createServer, type Server } from 'node:https';
import { afterAll, beforeAll, expect, it } from 'vitest';
import {
  CERTIFICATE,
  KEY,
} from '@agent-workloads/dev-cluster/test/loopbackCertificate';
import { freePort } from '@agent-workloads/dev-cluster/test/ports';
import { describeError } from '../src/StepError';
import { trustCertificates } from '../src/trustCertificates';

let server: Server;
let url: string;
beforeAll(async () => {
  server = createServer({ cert: CERTIFICATE, key: KEY }, (_, response) =>
    response.end('fine'),
  );
  const port = await freePort();
  await new Promise<void>(resolve => {
    server.listen(port, '127.0.0.1', resolve);
  });
  url = `https://127.0.0.1:${port}`;
});
afterAll(() => server.close());

it('trusts the authority of a company only where the environment names it', async () => {
  const refused = await fetch(url).catch(describeError);
  expect(refused).toContain('ca.crt of the ConfigMap agent-workloads-ca');
  trustCertificates(CERTIFICATE, 'ca.crt of the ConfigMap agent-workloads-ca');
  expect(await (await fetch(url)).text()).toBe('fine');
});

it.each([undefined, '', '\n'])('takes %j for no certificate', pem => {
  expect(() =>
    trustCertificates(pem, 'ca.crt of the ConfigMap agent-workloads-ca'),
  ).not.toThrow();
});

it('says where certificates are that nobody can read', () => {
  expect(() =>
    trustCertificates('hello', 'ca.crt of the ConfigMap agent-workloads-ca'),
  ).toThrow('ca.crt of the ConfigMap agent-workloads-ca');
});
