import { createServer } from 'node:https';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { freePort } from '@agent-workloads/dev-cluster/test/ports';
import { CdpBrowser } from '../src/adapters/CdpBrowser';
import { OpenAiLlm } from '../src/adapters/OpenAiLlm';
import { ProxiedFetcher } from '../src/adapters/ProxiedFetcher';
import { CompanyProxy } from '../src/egress/CompanyProxy';
import { EgressGuard, type Resolver } from '../src/egress/EgressGuard';
import { startEgressProxy } from '../src/egress/EgressProxy';
import { trustCertificates } from '../src/trustCertificates';
import { openForwardProxy } from './support/forwardProxy';
import { openChrome, tempFolder } from './support/services';
import { html, openSite, type Site } from './support/site';

/** A certificate for shop.example.com that nobody signed, valid until 2126. It protects nothing. */
const CERTIFICATE = `-----BEGIN CERTIFICATE-----
MIIBmDCCAT6gAwIBAgIUCH++UY59fPp1xAeioKT767eGgI8wCgYIKoZIzj0EAwIw
EjEQMA4GA1UEAwwHQ29tcGFueTAgFw0yNjEyMjMwODQwMDBaGA8yMTI2MTEyOTA4
NDAwMFowEjEQMA4GA1UEAwwHQ29tcGFueTBZMBMGByqGSM49AgEGCCqGSM49AwEH
A0IABDXqO7bdt+4Oi5lhJ+SiNF7eyyUNu00zbUtRuhvlb5cZq+qA21X07F8tDxu8
ZfM6ayCnfNBJ91MYHK+RSyT6zHijcDBuMB0GA1UdDgQWBBSgkkJWtZK4MPAIwPOA
NhBKCjRU7zAfBgNVHSMEGDAWgBSgkkJWtZK4MPAIwPOANhBKCjRU7zAPBgNVHRMB
Af8EBTADAQH/MBsGA1UdEQQUMBKCEHNob3AuZXhhbXBsZS5jb20wCgYIKoZIzj0E
AwIDSAAwRQIgROvdrMMYDZHipi5mH96ks54MJTZVRFTywZgfjI3LX6wCIQDklZZr
NEgHQixB2BSonysVNi3EFDVi2Uj+sh8y7ehjxA==
-----END CERTIFICATE-----`;
const KEY = `-----BEGIN PRIVATE KEY-----
MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgXMl+5SQQBY3Ej4e0
S1AVh3aaNsrZKxwsXPg44pAb/SGhRANCAAQ16ju23bfuDouZYSfkojRe3sslDbtN
M21LUbob5W+XGavqgNtV9OxfLQ8bvGXzOmsgp3zQSfdTGByvkUsk+sx4
-----END PRIVATE KEY-----`;

const log = { info: () => {}, warn: () => {} };
const LIMITS = { maxBytes: 1000, timeoutMs: 5000, totalMs: 6000 };
const never = new AbortController().signal;
/** As in networks where only the proxy looks up public names. */
const unknown: Resolver = async host => {
  throw new Error(`getaddrinfo ENOTFOUND ${host}`);
};

let cleanups: Array<() => unknown> = [];
afterEach(async () => {
  for (const cleanup of cleanups.reverse()) await cleanup();
  cleanups = [];
});

async function site(): Promise<Site> {
  const opened = await openSite((_, response) => html(response, '<h1>Shop'));
  cleanups.push(opened.close);
  return opened;
}

async function company(host: string, status?: number) {
  const opened = await openForwardProxy(host, status);
  cleanups.push(opened.close);
  return opened;
}

async function egress(
  proxy: string,
  options: { noProxy?: string; allowedHosts?: string[]; resolve?: Resolver },
) {
  const { noProxy = '', allowedHosts = [], resolve = unknown } = options;
  const opened = await startEgressProxy({
    guard: new EgressGuard({
      allowedHosts,
      resolve,
      proxy: new CompanyProxy(proxy, noProxy),
    }),
    listenHost: '127.0.0.1',
    log,
  });
  cleanups.push(opened.close);
  return opened;
}

async function fetchPage(
  url: string,
  proxy: string,
  options: Parameters<typeof egress>[1] = {},
) {
  const fetcher = new ProxiedFetcher(await egress(proxy, options), LIMITS);
  cleanups.push(() => fetcher.close());
  return fetcher.fetch(url, never);
}

describe('pages behind a proxy of the company', () => {
  it('come through it, although nobody here can look up their names', async () => {
    const { host } = await site();
    const proxy = await company(host);
    expect(
      await fetchPage('http://shop.example.com/a', proxy.url),
    ).toMatchObject({ kind: 'response', status: 200 });
    expect(proxy.requests).toEqual(['CONNECT shop.example.com:80']);
  });

  it('come directly from hosts that the environment allows', async () => {
    const { host, origin, requests } = await site();
    const proxy = await company(host);
    const options = { allowedHosts: [host] };
    expect(await fetchPage(`${origin}/a`, proxy.url, options)).toMatchObject({
      kind: 'response',
    });
    expect(requests).toEqual(['/a']);
    expect(proxy.requests).toEqual([]);
  });

  it.each([
    ['a private address without the proxy', 'http://10.0.0.1/', unknown],
    ['a private address through it', 'http://2130706433/', unknown],
    ['a metadata service', 'http://169.254.169.254/', unknown],
    ['its name', 'http://metadata.google.internal/', unknown],
    ['a name without a domain', 'http://intranet/', unknown],
    [
      'a name with a private address beside a public one',
      'http://mixed.example.com/',
      async () => [
        { address: '93.184.215.14', family: 4 },
        { address: '10.0.0.1', family: 4 },
      ],
    ],
  ])('do not lead to %s', async (_, url, resolve: Resolver) => {
    const { host } = await site();
    const proxy = await company(host);
    const options = { resolve, noProxy: '10.0.0.0/8' };
    expect(await fetchPage(url, proxy.url, options)).toMatchObject({
      kind: 'failure',
      message: expect.stringMatching(/ are not allowed: /),
    });
    expect(proxy.requests).toEqual([]);
  });

  it('name the proxy if it is away, refuses or wants a user', async () => {
    const away = `http://127.0.0.1:${await freePort()}`;
    const url = 'http://shop.example.com/';
    expect(await fetchPage(url, away)).toMatchObject({
      message: expect.stringMatching(
        `^The connection through the proxy ${away} failed: connect ECONNREFUSED .* Check proxyUrl`,
      ),
    });
    for (const [status, reason] of [
      [403, 'it answered 403'],
      [407, 'it wants a user and password'],
    ] as const) {
      const proxy = await company('127.0.0.1:1', status);
      const withUser = proxy.url.replace('//', '//user:hunter2@');
      expect(await fetchPage(url, withUser)).toMatchObject({
        message: expect.stringContaining(
          `through the proxy ${proxy.url} failed: ${reason}`,
        ),
      });
    }
  });
});

describe('EgressGuard with a proxy of the company', () => {
  it.each([
    ['shop.example.com', true],
    ['93.184.215.14', true],
    ['inner.corp.example.com', false],
    ['corp.example.com', false],
    ['93.184.1.1', false],
  ])('sends %s through it: %s', async (host, expected) => {
    const proxy = new CompanyProxy(
      'http://proxy.example',
      '.corp.example.com,93.184.0.0/20',
    );
    const resolve = async () => [{ address: '93.184.215.15', family: 4 }];
    const guard = new EgressGuard({ allowedHosts: [], resolve, proxy });
    expect((await guard.check(host, 443)) === proxy).toBe(expected);
  });
});

describe('a model behind a proxy of the company', () => {
  const ask = (url: string, proxy: string, noProxy: string) =>
    new OpenAiLlm({
      url,
      apiKey: 'key',
      model: 'agent-vision',
      requestsPerMinute: 6000,
      log,
      proxy: new CompanyProxy(proxy, noProxy),
      firstDelayMs: 1,
    }).complete({ system: '', texts: ['?'], images: [] });

  it('is asked through it, and directly if it is an exception', async () => {
    const model = await openSite((_, response) =>
      response
        .writeHead(200, { 'content-type': 'application/json' })
        .end('{"choices":[{"message":{"content":"fine"}}]}'),
    );
    cleanups.push(model.close);
    const proxy = await company(model.host);
    const fine = { kind: 'text', text: 'fine' };
    expect(await ask('http://models.example', proxy.url, '')).toEqual(fine);
    const path = '/v1/chat/completions';
    expect(proxy.requests).toEqual([`POST http://models.example${path}`]);
    expect(await ask(model.origin, proxy.url, '127.0.0.0/8')).toEqual(fine);
    expect(proxy.requests).toHaveLength(1);
    expect(model.requests).toEqual([path, path]);
  });

  it('that gives no answer names the proxy', async () => {
    const away = `http://127.0.0.1:${await freePort()}`;
    expect(await ask('http://models.example', away, '')).toEqual({
      kind: 'unusable',
      reason: expect.stringContaining(
        `the model agent-vision at http://models.example gave no answer through the proxy ${away} after`,
      ),
    });
  });
});

describe('a page in Chrome behind a proxy of the company', () => {
  let folder: Awaited<ReturnType<typeof tempFolder>>;
  let chrome: Awaited<ReturnType<typeof openChrome>>;
  beforeAll(async () => {
    folder = await tempFolder('company-proxy');
    chrome = await openChrome(folder.path);
  });
  afterAll(async () => {
    await chrome?.stop();
    await folder?.remove();
  });

  async function capture(url: string, proxy: string) {
    const own = await egress(proxy, {});
    const fetcher = new ProxiedFetcher(own, LIMITS);
    const client = new CdpBrowser({
      url: chrome.endpoint,
      token: '',
      egress: own,
      trusts: async page =>
        (await fetcher.fetch(page, never)).kind === 'response',
    });
    cleanups.push(
      () => fetcher.close(),
      () => client.close(),
    );
    return client.capture(url);
  }

  it('comes through it', async () => {
    const { host } = await site();
    const proxy = await company(host);
    expect(await capture('http://shop.example.com/', proxy.url)).toMatchObject({
      kind: 'captured',
    });
    expect(proxy.requests).toContain('GET http://shop.example.com/');
  });

  it('comes through one that opens TLS, if the environment trusts its certificates', async () => {
    const server = createServer(
      { cert: CERTIFICATE, key: KEY },
      (_, response) => html(response, '<h1>Shop'),
    );
    const port = await freePort();
    await new Promise<void>(resolve => {
      server.listen(port, '127.0.0.1', resolve);
    });
    cleanups.push(() => server.close());
    const proxy = await company(`127.0.0.1:${port}`);
    const url = 'https://shop.example.com/';
    expect(await fetchPage(url, proxy.url)).toMatchObject({
      message: expect.stringContaining('ConfigMap agent-workloads-ca'),
    });
    expect(await capture(url, proxy.url)).toMatchObject({ kind: 'failure' });
    trustCertificates(
      CERTIFICATE,
      'ca.crt of the ConfigMap agent-workloads-ca',
    );
    expect(await fetchPage(url, proxy.url)).toMatchObject({ status: 200 });
    expect(await capture(url, proxy.url)).toMatchObject({ kind: 'captured' });
  });
});
