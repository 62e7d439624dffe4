import { createServer, type Server } from 'node:https';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { freePort } from '@agent-workloads/dev-cluster/test/ports';
import { describeError } from '../src/StepError';
import { trustCertificates } from '../src/trustCertificates';

/** A certificate for 127.0.0.1 that nobody signed, valid until 2126. It protects nothing. */
const CERTIFICATE = `-----BEGIN CERTIFICATE-----
MIIBkDCCATagAwIBAgIUKhUwUXwNE/0BJCMhj02MpFAdoWcwCgYIKoZIzj0EAwIw
FDESMBAGA1UEAwwJMTI3LjAuMC4xMCAXDTI2MTIyMjA2MTQwMVoYDzIxMjYxMTI4
MDYxNDAxWjAUMRIwEAYDVQQDDAkxMjcuMC4wLjEwWTATBgcqhkjOPQIBBggqhkjO
PQMBBwNCAAR3tDpmQ9fqIzd8Y7YqASNQh15yLADO5l8dVmnATCFOUYq7tWd3FEYd
zLfBSmzTJxNHmwp+sZ90E2ix9MjFl8cgo2QwYjAdBgNVHQ4EFgQUQN+NDw411m71
IXIqoCwPdIRVq0UwHwYDVR0jBBgwFoAUQN+NDw411m71IXIqoCwPdIRVq0UwDwYD
VR0TAQH/BAUwAwEB/zAPBgNVHREECDAGhwR/AAABMAoGCCqGSM49BAMCA0gAMEUC
IQCsur44ew1qAMzmiLXqe7Pdg5af1vOumkjRtjXt/DD+igIgB8aURf3STQihZ6X2
QeuGSC50khjKCrVOATvfHB/VHl0=
-----END CERTIFICATE-----`;
const KEY = `-----BEGIN PRIVATE KEY-----
MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgJW1CTi8sTe3/PvDq
zyV0x8ZltW0oJRCQxstXtFcYFT6hRANCAAR3tDpmQ9fqIzd8Y7YqASNQh15yLADO
5l8dVmnATCFOUYq7tWd3FEYdzLfBSmzTJxNHmwp+sZ90E2ix9MjFl8cg
-----END PRIVATE KEY-----`;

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
