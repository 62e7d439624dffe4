import { gunzipSync, gzipSync } from 'node:zlib';
import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import type { ArtifactView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import request from 'supertest';
import { aWorkflow, aWorkload, NODE_IDS } from '../../../testUtils';
import type { ArgoArtifact } from '../../domain/argo/types';
import { aTarball } from '../../storage/runFiles/__testUtils__/aTarball';
import { startApi } from '../../wiring/__testUtils__/startApi';

const FOLDER = 'runs/demo/workload-uid-1/competitors/workflow-uid-1/dom';
const ATTEMPT =
  '/api/agent-workloads/workloads/embedded/demo/competitors/attempts/1';
const CSV = Buffer.from('region,customer\r\nemea,Müller\r\n', 'latin1');
const PNG = Buffer.from('89504e470d0a1a0a', 'hex');
const MIB = 1024 * 1024;

let api: Awaited<ReturnType<typeof startApi>>;
beforeEach(async () => {
  api = await startApi();
  const argoWorkflow = {
    name: 'competitors-1',
    namespace: 'demo',
    uid: 'workflow-uid-1',
  };
  api.store.put(
    aWorkload({ status: { phase: 'Completed', attempt: 1, argoWorkflow } }),
  );
});
afterEach(() => api.stop());

/** Stores objects by file name, as the only artifacts of a finished run. */
function store(
  objects: Record<string, Buffer>,
  fields: Partial<ArgoArtifact> = {},
): void {
  const workflow = aWorkflow('succeeded');
  const artifacts = Object.entries(objects).map(([name, content]) => {
    const key = `${FOLDER}/${name}`;
    api.artifactStore.put('artifacts', key, content);
    return { name: name.replace(/\..*/, ''), s3: { key }, ...fields };
  });
  for (const node of Object.values(workflow.status?.nodes ?? {}))
    node.outputs = node.id === NODE_IDS.dom ? { artifacts } : undefined;
  api.store.put(workflow);
}

const get = (path: string, query: object = {}) =>
  request(api.server)
    .get(`${ATTEMPT}${path}`)
    .query(query)
    .set('Authorization', mockCredentials.user.header('user:default/grace'));
const list = async (query?: object): Promise<ArtifactView[]> =>
  (await get('/artifacts', query).expect(200)).body.items;
const read = (artifact: string, file?: string) =>
  get(`/nodes/${NODE_IDS.dom}/artifacts/${artifact}`, { file });
const download = (artifact: string, file?: string) =>
  read(artifact, file).responseType('blob');

it('lists an archive with its files, and serves the exact bytes of each', async () => {
  const files = {
    './out/50% + Größe.csv': CSV,
    './out/chart.png': PNG,
    './out/empty.txt': '',
  };
  store({ 'revenue.tgz': aTarball(files) });

  const packedIn = 'revenue.tgz';
  expect(await list()).toMatchObject([
    { fileName: packedIn, view: 'download', contents: 'listed' },
    { file: 'out/50% + Größe.csv', view: 'csv', bytes: CSV.length, packedIn },
    { file: 'out/chart.png', view: 'image', packedIn },
    { file: 'out/empty.txt', view: 'text', bytes: 0, packedIn },
  ]);
  for (const [path, content] of Object.entries(files)) {
    const { body } = await download('revenue', path.slice(2)).expect(200);
    expect(body).toEqual(Buffer.from(content));
  }
  expect((await download('revenue')).body).toEqual(aTarball(files));
  const part = download('revenue', 'out/chart.png').set('Range', 'bytes=1-3');
  expect(String((await part.expect(206)).body)).toBe('PNG');
  await read('revenue', 'out/other.csv').expect(404);
});

it('lets no browser run a packed file', async () => {
  store({ 'site.tgz': aTarball({ 'a.html': '<script>', 'a.svg': '<svg>' }) });
  expect((await read('site', 'a.html')).headers).toMatchObject({
    'content-type': 'text/plain; charset=utf-8',
    'content-security-policy': "default-src 'none'; sandbox",
  });
  expect((await read('site', 'a.svg')).headers).toMatchObject({
    'content-type': 'application/octet-stream',
    'content-disposition': 'attachment; filename=a.svg',
  });
});

it('needs the permission for artifacts, also after somebody else has looked', async () => {
  store({ 'revenue.tgz': aTarball({ 'a.csv': CSV }) });
  await list();
  api.decisions['agentworkload.artifact.read'] = {
    result: AuthorizeResult.DENY,
  };
  api.forget();
  expect((await get('/artifacts')).status).toBe(403);
  expect((await read('revenue', 'a.csv')).status).toBe(403);
});

it('knows that Argo packs a file whatever its key is', async () => {
  store({ 'revenue.csv': aTarball({ 'a.csv': CSV }) }, { path: '/out/a.csv' });
  expect(await list()).toMatchObject([
    { fileName: 'revenue.csv.tgz', view: 'download' },
    { file: 'a.csv', view: 'csv' },
  ]);
});

it('leaves a file alone that Argo did not pack', async () => {
  store({ 'revenue.csv': CSV }, { path: '/out/a.csv', archive: { none: {} } });
  expect(await list()).toMatchObject([
    { fileName: 'revenue.csv', view: 'csv' },
  ]);
  expect(api.artifactStore.reads).toEqual([]);
});

it.each([
  ['too large', () => Buffer.alloc(8 * MIB + 1), /larger than 8 MiB/],
  ['a bomb', () => aTarball({ a: Buffer.alloc(8 * MIB) }), /larger than 8/],
  ['cut', () => aTarball({ a: CSV }).subarray(0, 40), /damaged/],
  [
    'cut before packing',
    () => gzipSync(gunzipSync(aTarball({ a: CSV })).subarray(0, 520)),
    /damaged/,
  ],
  ['packed twice', () => gzipSync(aTarball({ a: CSV })), /isn't a tar/],
])('explains and serves an archive that is %s', async (_, create, reason) => {
  const stored = create();
  store({ 'out.tgz': stored });
  const [archive, ...others] = await list();
  expect(archive?.note).toMatch(reason);
  expect(archive?.problem).toBeUndefined();
  expect(others).toEqual([]);
  expect(stored.equals((await download('out')).body)).toBe(true);
  expect((await read('out', 'a')).body.error.message).toMatch(reason);
});

it.each([
  ['archives', 42, () => aTarball({ a: CSV })],
  ['bytes', 7, () => aTarball({ a: Buffer.alloc(7 * MIB) })],
  [
    'files',
    4,
    () => aTarball(Object.fromEntries(Array(600).fill('').entries())),
  ],
])(
  'has one budget of %s, and lists the rest on request',
  async (_, count, create) => {
    const stored = create();
    const names = Array.from({ length: count }, (__, index) => `a${index}.tgz`);
    store(Object.fromEntries(names.map(name => [name, stored])));

    const items = await list();
    expect(
      items.flatMap(item => (item.contents === 'skipped' ? item.fileName : [])),
    ).toEqual(['a0.tgz', 'a1.tgz']);
    expect(await list()).toEqual(items);
    expect(api.artifactStore.reads).toHaveLength(count - 2);

    const alone = await list({ nodeId: NODE_IDS.dom, artifact: 'a0' });
    expect(alone.slice(0, 2)).toMatchObject([
      { fileName: 'a0.tgz', contents: 'listed' },
      { packedIn: 'a0.tgz' },
    ]);
    expect(new Set(alone.map(({ artifact }) => artifact)).size).toBe(1);
  },
);

it('reads no archive for a caller that wants none unpacked', async () => {
  store({ 'out.tgz': aTarball({ a: CSV }) });
  expect(await list({ unpack: false })).toMatchObject([
    { contents: 'skipped' },
  ]);
  expect(api.artifactStore.reads).toEqual([]);
});

it('names an archive that the bucket fails to send, and tries again', async () => {
  store({ 'out.tgz': aTarball({ a: CSV }) });
  jest
    .spyOn(api.artifactStore, 'read')
    .mockRejectedValueOnce(new Error('S3 does not answer'));
  expect(await list()).toMatchObject([
    { contents: 'skipped', note: expect.stringMatching(/does not answer/) },
  ]);
  expect(await list()).toHaveLength(2);
});
