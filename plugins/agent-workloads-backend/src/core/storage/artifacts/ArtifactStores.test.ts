import http from 'node:http';
import { ENVIRONMENT_CONFIGMAP } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ServiceUnavailableError } from '@backstage/errors';
import { aConnectedNamespace } from '../../../testUtils/aConnectedNamespace';
import { InMemoryClusterStore } from '../../../testUtils/InMemoryClusterStore';
import { startS3 } from './__testUtils__/startS3';
import { ArtifactStores } from './ArtifactStores';
import { aStoresConfig } from './__testUtils__/aStoresConfig';

const LOCATION = { bucket: 'team-a', key: 'runs/report.md' };
const signal = new AbortController().signal;

const anEnvironment = (namespace: string, data: Record<string, string>) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap' as const,
  metadata: {
    namespace,
    name: ENVIRONMENT_CONFIGMAP,
    uid: 'u',
    creationTimestamp: '2026-11-23T12:00:00Z',
    resourceVersion: '1',
  },
  data,
});

let s3: Awaited<ReturnType<typeof startS3>>;
/** The path of each request, and the access key that signed it. */
let requests: string[];
beforeEach(async () => {
  requests = [];
  s3 = await startS3(({ url, headers }, res) => {
    const [, key] = /Credential=(\w+)/.exec(headers.authorization ?? '') ?? [];
    requests.push(`${key} ${url?.split('?')[0]}`);
    res.end('report');
  });
});
afterEach(() => {
  jest.restoreAllMocks();
  s3.close();
});

/** An environment whose ConfigMap names this endpoint. */
function setUp(endpoint = 'http://minio:9000', useProxy?: boolean) {
  const cluster = new InMemoryClusterStore({ namespaces: ['team-a'] });
  cluster.put(anEnvironment('team-a', { s3_endpoint: endpoint }));
  const setKey = (accessKeyId: string) =>
    cluster.objectStoreCredentials.set('team-a', {
      accessKeyId,
      secretAccessKey: 'secret',
    });
  setKey('first');
  const stores = new ArtifactStores(
    aStoresConfig({
      s3: {
        endpoint: s3.url,
        accessKeyId: 'shared',
        secretAccessKey: 'secret',
      },
      environmentEndpoint: `${s3.url}/{service}.{namespace}`,
      useProxy,
    }),
    [cluster],
  );
  const read = () =>
    stores.forNamespace(cluster, 'team-a')?.read(LOCATION, { signal });
  return { cluster, read, setKey, stores };
}

it('reads from the shared store if pods reach it at another URL', async () => {
  const { read, stores } = setUp('https://s3.example.com');
  await read();
  expect(requests).toEqual(['shared /team-a/runs/report.md']);
  stores.close();
});

it('reads from the environment’s own store, at the address that config says, as its steps', async () => {
  const { cluster, read, stores } = setUp('http://minio:6666');
  await read();
  expect(requests).toEqual(['first /minio.team-a/team-a/runs/report.md']);
  expect(await stores.listSecrets(cluster, 'team-a')).toEqual(['secret']);
  stores.close();
});

it.each([undefined, 'https://s3.eu-west-1.amazonaws.com'])(
  'asks AWS in the region of each environment, with the endpoint %s',
  own => {
    const cluster = new InMemoryClusterStore({ namespaces: [] });
    const stores = new ArtifactStores(
      aStoresConfig({ s3: { endpoint: own, region: 'eu-west-1' } }),
      [cluster],
    );
    const storeIn = (namespace: string, region: string) => {
      const endpoint = 'https://s3.amazonaws.com';
      cluster.put(
        anEnvironment(namespace, { s3_endpoint: endpoint, s3_region: region }),
      );
      return stores.forNamespace(cluster, namespace);
    };
    const shared = stores.forNamespace(cluster, 'no-environment');
    expect(storeIn('a', 'eu-west-1')).toBe(shared);
    const other = storeIn('b', 'us-east-2');
    expect(other).not.toBe(shared);
    expect(storeIn('c', 'us-east-2')).toBe(other);
    stores.close();
  },
);

it('says what to set if the portal does not know their address', async () => {
  const { cluster } = setUp();
  const stores = new ArtifactStores(aStoresConfig({}), [cluster]);
  await expect(
    stores.forNamespace(cluster, 'team-a')?.read(LOCATION, { signal }),
  ).rejects.toThrow('Set agentWorkloads.artifacts.environmentEndpoint');
});

it('reads the credentials once for many files, and again after a minute', async () => {
  const { cluster, read, setKey, stores } = setUp();
  const asked = jest.spyOn(cluster, 'readObjectStoreCredentials');
  await Promise.all([read(), read(), read()]);
  setKey('second');
  await read();
  expect(asked).toHaveBeenCalledTimes(1);
  const later = Date.now() + 61_000;
  jest.spyOn(Date, 'now').mockReturnValue(later);
  await read();
  expect(requests.map(request => request.split(' ')[0])).toEqual([
    'first',
    'first',
    'first',
    'first',
    'second',
  ]);
  stores.close();
});

it('takes no file for missing because the Secret is, and tries again', async () => {
  const { cluster, read, setKey, stores } = setUp();
  cluster.objectStoreCredentials.clear();
  await expect(read()).rejects.toThrow(ServiceUnavailableError);
  setKey('late');
  await read();
  expect(requests).toEqual(['late /minio.team-a/team-a/runs/report.md']);
  stores.close();
});

it.each([
  ['https://s3.example.com', undefined, 0],
  ['https://s3.example.com', true, 1],
  ['http://minio:9000', true, 1],
])(
  "asks Backstage's agent for %s, with useProxy: %s",
  async (url, useProxy, calls) => {
    const connect = jest.spyOn(http.globalAgent, 'createConnection');
    const { read, stores } = setUp(url, useProxy);
    const object = await read();
    expect(connect).toHaveBeenCalledTimes(calls);
    object?.body.destroy();
    stores.close();
  },
);

it("reads a bucket of Cloud Storage from its own store, without the SDK's x-id", async () => {
  const endpoint = 'https://storage.googleapis.com';
  const urls: unknown[] = [];
  const google = await startS3(({ url }, res) => res.end(`${urls.push(url)}`));
  const cluster = new InMemoryClusterStore();
  const stores = new ArtifactStores(
    aStoresConfig({
      s3: { endpoint: s3.url, accessKeyId: 'shared', secretAccessKey: 'x' },
      stores: [
        {
          endpoint: google.url,
          podEndpoint: endpoint,
          namespaces: ['team-a'],
          accessKeyId: 'GOOG1',
          secretAccessKey: 'x',
        },
      ],
    }),
    [cluster],
  );
  const readIn = (namespace: string) => {
    const artifacts = { bucket: 'team-a', prefix: '', endpoint };
    cluster.connections.set(
      namespace,
      aConnectedNamespace({ namespace, artifacts }),
    );
    return stores.forNamespace(cluster, namespace)?.read(LOCATION, { signal });
  };
  try {
    await readIn('team-a');
    expect(urls).toEqual(['/team-a/runs/report.md']);
    expect(requests).toEqual([]);
  } finally {
    stores.close();
    google.close();
  }
});

describe('a connection to the bucket argo', () => {
  const OTHER_SERVER = 'https://s3.other.example';
  let main: InMemoryClusterStore;
  let second: InMemoryClusterStore;
  let stores: ArtifactStores;
  beforeEach(() => {
    main = new InMemoryClusterStore({ name: 'main' });
    second = new InMemoryClusterStore({ name: 'second' });
    const keys = { accessKeyId: 'shared', secretAccessKey: 'x' };
    stores = new ArtifactStores(
      aStoresConfig({
        s3: { endpoint: s3.url, ...keys },
        stores: [
          { endpoint: OTHER_SERVER, namespaces: ['*'], ...keys },
          { endpoint: s3.url, namespaces: ['own-key'], ...keys },
        ],
        environmentEndpoint: 'http://{service}.{namespace}.svc:9000',
      }),
      [main, second],
    );
  });
  afterEach(() => stores.close());

  const connect = (
    cluster: InMemoryClusterStore,
    namespace: string,
    prefix: string,
    other: { bucket?: string; endpoint?: string } = {},
  ) =>
    cluster.connections.set(
      namespace,
      aConnectedNamespace({
        cluster: cluster.name,
        namespace,
        artifacts: { bucket: 'argo', prefix, ...other },
      }),
    );
  const addEnvironment = (endpoint: string) =>
    second.put(anEnvironment('env', { bucket: 'argo', s3_endpoint: endpoint }));

  it.each<[string, string, () => void]>([
    ['another connection', '', () => connect(main, 'b', 'b/')],
    ['a folder in its own', 'a/', () => connect(main, 'b', 'a/b/')],
    ['its namesake in another cluster', 'a/', () => connect(second, 'a', 'a/')],
    [
      'a connection with other credentials',
      '',
      () => connect(main, 'own-key', 'b/', { endpoint: s3.url }),
    ],
    ['an environment', '', () => addEnvironment(s3.url)],
    ['the runs of an environment', 'runs/', () => addEnvironment(s3.url)],
  ])('reads nothing once it includes %s', async (_, prefix, addOther) => {
    connect(main, 'a', prefix);
    const store = stores.forNamespace(main, 'a');
    addOther();
    const location = { bucket: 'argo', key: `${prefix}main.log` };
    const reason = 'an artifacts.prefix of its own, such as main/a';
    await expect(store?.read(location, { signal })).rejects.toThrow(reason);
    await expect(store?.list(location, { signal, limit: 1 })).rejects.toThrow(
      reason,
    );
    expect(requests).toEqual([]);
  });

  it.each<[string, string, () => void]>([
    ['a longer name', 'a/', () => connect(main, 'ab', 'ab/')],
    ['a connection that is too wide', 'a/', () => connect(main, 'b', '')],
    ['an environment', 'a/', () => addEnvironment(s3.url)],
    ['another bucket', '', () => connect(main, 'b', '', { bucket: 'b' })],
    [
      'a bucket of that name on another server',
      '',
      () => connect(second, 'a', '', { endpoint: OTHER_SERVER }),
    ],
    [
      'an environment with its own server',
      '',
      () => addEnvironment('http://minio:9000'),
    ],
  ])('reads its files beside %s', async (_, prefix, addOther) => {
    connect(main, 'a', prefix);
    addOther();
    const key = `${prefix}main.log`;
    await stores
      .forNamespace(main, 'a')
      ?.read({ bucket: 'argo', key }, { signal });
    expect(requests).toEqual([`shared /argo/${key}`]);
  });
});
