import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { mockCredentials } from '@backstage/backend-test-utils';
import type { ArtifactView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import { computeDigest } from '../../domain/digest';
import type { ArgoArtifact } from '../../domain/argo/types';
import { aGate, aWorkflow, aWorkload, NODE_IDS } from '../../../testUtils';
import { startApi } from '../../wiring/__testUtils__/startApi';

const RUN = 'runs/demo/workload-uid-1/competitors/workflow-uid-1';
const ATTEMPT =
  '/api/agent-workloads/workloads/embedded/demo/competitors/attempts/1';
const LARGE = randomBytes(9 * 1024 * 1024);
const PNG = Buffer.from('89504e470d0a1a0a', 'hex');

let api: Awaited<ReturnType<typeof startApi>>;
beforeEach(async () => {
  api = await startApi();
  api.store.put(
    aWorkload({
      status: {
        phase: 'Completed',
        attempt: 1,
        argoWorkflow: {
          name: 'competitors-1',
          namespace: 'demo',
          uid: 'workflow-uid-1',
        },
      },
    }),
  );
  runWith({});
});
afterEach(() => api.stop());

/** A finished run whose step reports exactly these artifacts. */
function runOf(keys: Record<string, string>) {
  const workflow = aWorkflow('succeeded');
  const node = workflow.status?.nodes?.[NODE_IDS.dom];
  const artifacts: ArgoArtifact[] = Object.entries(keys).map(([name, key]) => ({
    name,
    s3: { key },
  }));
  if (node) {
    node.outputs = { ...node.outputs, artifacts };
  }
  api.store.put(workflow);
}

/** A finished run whose step has a file list. */
function runWith(keys: Record<string, string>) {
  runOf({
    manifest: `${RUN}/dom/manifest.json`,
    facts: `${RUN}/dom/facts.json`,
    shots: `${RUN}/dom/shots`,
    page: `${RUN}/dom/page.html`,
    logo: `${RUN}/dom/logo.svg`,
    big: `${RUN}/dom/big.bin`,
    ...keys,
  });
  api.artifactStore.putStep('artifacts', `${RUN}/dom`, [
    {
      artifact: 'facts',
      path: 'facts.json',
      contentType: 'application/json',
      content: '{"a":1}',
    },
    {
      artifact: 'shots',
      file: 'p1.png',
      path: 'shots/p1.png',
      contentType: 'image/png',
      content: PNG,
      title: 'https://shop.example/',
    },
    {
      artifact: 'page',
      path: 'page.html',
      contentType: 'text/html; charset=utf-8',
      content: '<script>alert(1)</script>',
    },
    {
      artifact: 'logo',
      path: 'logo.svg',
      contentType: 'image/svg+xml',
      content: '<svg onload="alert(1)"/>',
    },
    {
      artifact: 'big',
      path: 'big.bin',
      contentType: 'application/zip',
      content: LARGE,
    },
  ]);
}

const as = (user: string) =>
  mockCredentials.user.header(`user:default/${user}`);
const get = (path: string, who = as('grace')) =>
  request(api.server).get(`${ATTEMPT}${path}`).set('Authorization', who);
const read = (artifact: string, query = '', node: string = NODE_IDS.dom) =>
  get(`/nodes/${node}/artifacts/${artifact}${query}`).buffer(true);

describe('GET …/artifacts', () => {
  it('lists what the manifests describe, with safe types', async () => {
    const { body, status } = await get('/artifacts');
    expect(status).toBe(200);
    expect(
      body.items.map(
        (item: { artifact: string; view: string; contentType: string }) => [
          item.artifact,
          item.view,
          item.contentType,
        ],
      ),
    ).toEqual([
      ['facts', 'json', 'application/json'],
      ['shots', 'image', 'image/png'],
      ['page', 'html', 'text/plain; charset=utf-8'],
      ['logo', 'download', 'application/octet-stream'],
      ['big', 'download', 'application/octet-stream'],
    ]);
    expect(body.items[1]).toMatchObject({
      nodeId: NODE_IDS.dom,
      step: 'dom',
      file: 'p1.png',
      bytes: 8,
      title: 'https://shop.example/',
      sha256: expect.stringMatching(/^[0-9a-f]{64}$/),
    });
  });

  it('reads the manifests of many steps a few at a time', async () => {
    const run = aWorkflow('succeeded');
    const nodes = run.status?.nodes ?? {};
    const dom = nodes[NODE_IDS.dom];
    if (!dom) throw new Error('there is no such node');
    for (let step = 0; step < 40; step += 1) {
      const id = `competitors-1-${5000 + step}`;
      const key = `${RUN}/dom/manifest.json`;
      const artifacts = [{ name: 'manifest', s3: { key } }];
      nodes[id] = { ...dom, id, outputs: { ...dom.outputs, artifacts } };
    }
    api.store.put(run);
    let now = 0;
    let most = 0;
    const real = api.artifactStore.read.bind(api.artifactStore);
    jest
      .spyOn(api.artifactStore, 'read')
      .mockImplementation(async (...args) => {
        now += 1;
        most = Math.max(most, now);
        await new Promise(resolve => {
          setImmediate(resolve);
        });
        now -= 1;
        return real(...args);
      });
    expect((await get('/artifacts')).status).toBe(200);
    expect(api.artifactStore.reads.length).toBeGreaterThan(40);
    expect(most).toBeLessThanOrEqual(8);
  });

  it('lists nothing before there is a run', async () => {
    api.store.put(aWorkload());
    expect((await get('/artifacts')).body).toEqual({ items: [] });
  });

  it('lists all files of a step whose manifest is no file list', async () => {
    const key = `${RUN}/dom/manifest.json`;
    api.artifactStore.put('artifacts', key, 'kind: Deployment');
    const { body } = await get('/artifacts');
    const names = body.items.map(({ artifact }: ArtifactView) => artifact);
    expect(names.sort()).toEqual([
      'big',
      'facts',
      'logo',
      'manifest',
      'page',
      'shots',
    ]);
  });

  it('asks the object store once, however often people look at an ended run', async () => {
    await get('/artifacts');
    const { reads } = api.artifactStore;
    const count = reads.length;
    await get('/artifacts');
    await read('facts');
    expect(reads.length - count).toBe(1);
  });
});

describe('GET …/nodes/{nodeId}/artifacts/{artifact}', () => {
  it('serves a file so that no browser runs it', async () => {
    const response = await read('page');
    expect(response.status).toBe(200);
    expect(response.text).toBe('<script>alert(1)</script>');
    expect(response.headers).toMatchObject({
      'content-type': 'text/plain; charset=utf-8',
      'content-security-policy': "default-src 'none'; sandbox",
      'x-content-type-options': 'nosniff',
      'content-disposition': 'inline; filename=page.html',
      'content-length': '25',
      'cache-control': 'private, no-store',
    });
  });

  it('only lets scriptable images be downloaded', async () => {
    const { headers } = await read('logo');
    expect(headers['content-type']).toBe('application/octet-stream');
    expect(headers['content-disposition']).toBe(
      'attachment; filename=logo.svg',
    );
  });

  it('serves a file of a directory, and downloads on request', async () => {
    const response = await read('shots', '?file=p1.png&download=true');
    expect(response.body).toEqual(PNG);
    expect(response.headers['content-disposition']).toBe(
      'attachment; filename=p1.png',
    );
  });

  it.each([
    ['bytes=1-6', 206, 'script', 'bytes 1-6/25'],
    ['bytes=16-', 206, '</script>', 'bytes 16-24/25'],
    ['bytes=-7', 206, 'script>', 'bytes 18-24/25'],
    ['bytes=16-999', 206, '</script>', 'bytes 16-24/25'],
    ['bytes=25-26', 200, '<script>alert(1)</script>', undefined],
    ['bytes=0-1,3-4', 200, '<script>alert(1)</script>', undefined],
    ['lines=1-2', 200, '<script>alert(1)</script>', undefined],
  ])('answers the range %s', async (range, status, text, contentRange) => {
    const response = await read('page').set('Range', range);
    expect([response.status, response.text]).toEqual([status, text]);
    expect(response.headers['content-range']).toBe(contentRange);
  });

  it('streams a large file, whole and in parts', async () => {
    const whole = await read('big');
    expect(LARGE.equals(whole.body)).toBe(true);
    const part = await read('big').set('Range', 'bytes=100-199');
    expect(part.status).toBe(206);
    expect(LARGE.subarray(100, 200).equals(part.body)).toBe(true);
  });

  it('lets nobody read endlessly many files at a time', async () => {
    const stored = api.artifactStore.read.bind(api.artifactStore);
    jest
      .spyOn(api.artifactStore, 'read')
      .mockImplementation(async (location, options) => {
        if (!location.key.endsWith('big.bin')) return stored(location, options);
        const body = new Readable({ read() {} });
        body.push(LARGE.subarray(0, 1000));
        body.push(LARGE.subarray(1000, 2000));
        const { length } = LARGE;
        return { body, contentLength: length, totalLength: length };
      });
    const path = `${ATTEMPT}/nodes/${NODE_IDS.dom}/artifacts/big`;
    const leaving = new AbortController();
    const hold = () =>
      fetch(request(api.server).get(path).url, {
        headers: { Authorization: as('grace') },
        signal: leaving.signal,
      });
    const held = await Promise.all(Array.from({ length: 20 }, hold));
    expect(new Set(held.map(({ status }) => status))).toEqual(new Set([200]));

    const refused = await read('facts');
    expect([refused.status, refused.headers['retry-after']]).toEqual([
      429,
      '5',
    ]);
    expect(refused.text).toContain('20 files at once');
    const other = await get(
      `/nodes/${NODE_IDS.dom}/artifacts/facts`,
      as('ada'),
    );
    expect(other.status).toBe(200);

    leaving.abort();
    let { status } = refused;
    while (status === 429) ({ status } = await read('facts'));
    expect(status).toBe(200);
  });

  it('does not serve a small file that was changed after its step', async () => {
    api.artifactStore.put('artifacts', `${RUN}/dom/facts.json`, '{"a":2}');
    const response = await read('facts');
    expect(response.status).toBe(409);
    expect(response.text).not.toContain('"a":2');
    api.artifactStore.put('artifacts', `${RUN}/dom/facts.json`, '{"a":1} and');
    expect((await read('facts')).status).toBe(409);
  });

  it('cuts off a large file that was changed after its step', async () => {
    const changed = Buffer.from(LARGE);
    changed[4_000_000] = changed.readUInt8(4_000_000) ^ 1;
    api.artifactStore.put('artifacts', `${RUN}/dom/big.bin`, changed);
    await expect(read('big')).rejects.toThrow(/aborted|hang up|ECONNRESET/);
  });

  it('cuts off a large file when the store breaks off', async () => {
    const real = api.artifactStore.read.bind(api.artifactStore);
    async function* half() {
      yield LARGE.subarray(0, LARGE.length / 2);
      throw new Error('The store has gone away');
    }
    jest
      .spyOn(api.artifactStore, 'read')
      .mockImplementation(async (location, options) => {
        const object = await real(location, options);
        return location.key.endsWith('/big.bin')
          ? { ...object, body: Readable.from(half()) }
          : object;
      });
    await expect(read('big')).rejects.toThrow(/aborted|hang up|ECONNRESET/);
    const part = read('big').set('Range', 'bytes=100-9000000');
    await expect(part).rejects.toThrow(/aborted|hang up|ECONNRESET/);
  });

  it.each([
    { why: 'another tenant', key: 'runs/demo/other-uid/job/run/secret.json' },
    { why: 'a way out', key: `${RUN}/../../../other-uid/secret.json` },
    { why: 'an absolute key', key: '/etc/passwd' },
    { why: 'an encoded way out', key: `${RUN}/%2e%2e/secret.json` },
    { why: 'a sibling run', key: `${RUN}-2/secret.json` },
  ])('reads nothing where a Workflow points at $why', async ({ key }) => {
    api.artifactStore.put('artifacts', key, '{"a":1}');
    runWith({ facts: key });
    expect((await read('facts')).status).toBe(404);
    runWith({ manifest: key });
    expect((await get('/artifacts')).status).toBe(200);
    expect(api.artifactStore.reads).not.toContain(`artifacts/${key}`);
  });

  it.each([
    { why: 'a way out', file: '../../secret.json' },
    { why: 'an encoded way out', file: '%2e%2e/secret.json' },
    { why: 'an absolute path', file: '/secret.json' },
    { why: 'a line break', file: 'a\nb' },
  ])(
    'names, but never reads, what a manifest describes as $why',
    async ({ file }) => {
      api.artifactStore.putStep('artifacts', `${RUN}/dom`, [
        {
          artifact: 'shots',
          file,
          path: 'x.png',
          contentType: 'image/png',
          content: PNG,
        },
      ]);
      expect((await get('/artifacts')).body.items[0]).toMatchObject({
        file,
        view: 'download',
        problem: expect.stringContaining('name'),
      });
      const query = `?file=${encodeURIComponent(file)}`;
      expect((await read('shots', query)).status).toBe(404);
      expect(api.artifactStore.reads).not.toContainEqual(
        expect.stringContaining('secret'),
      );
    },
  );

  it('finds files whatever their names are', async () => {
    runOf({ evidence: `${RUN}/dom/evidence` });
    const names = [
      'Q4 report (final).md',
      'Übersicht München.txt',
      'from Anna/Rechnung, Müller.csv',
      '日本.txt',
      'list.tsv',
      'data.jsonl',
      'note.markdown',
      'scan.pdf',
    ];
    for (const name of names)
      api.artifactStore.put('artifacts', `${RUN}/dom/evidence/${name}`, name);
    const { body } = await get('/artifacts');
    expect(body.items.map(({ file }: ArtifactView) => file)).toEqual(names);
    expect(body.items.map(({ view }: ArtifactView) => view)).toEqual([
      'markdown',
      'text',
      'csv',
      'text',
      'csv',
      'text',
      'markdown',
      'download',
    ]);
    for (const name of names) {
      const file = await read('evidence', `?file=${encodeURIComponent(name)}`);
      expect(file.text ?? String(file.body)).toBe(name);
      const own = /filename\*=UTF-8''(.*)$/.exec(
        file.headers['content-disposition'] ?? '',
      )?.[1];
      expect([undefined, name.split('/').at(-1)]).toContain(
        own && decodeURIComponent(own),
      );
    }
  });

  it('says that a step stored more files than anybody looks at', async () => {
    runOf({ evidence: `${RUN}/dom/evidence` });
    for (let file = 0; file <= 1000; file += 1)
      api.artifactStore.put(
        'artifacts',
        `${RUN}/dom/evidence/${file}.txt`,
        'a',
      );
    const { body } = await get('/artifacts');
    expect(body.items).toHaveLength(1001);
    expect(body.items[1000].problem).toContain('limited to 1000 files');
  });

  it('finds the files of a step that wrote no file list', async () => {
    runOf({ evidence: `${RUN}/dom/evidence`, note: `${RUN}/dom/note.txt` });
    const put = (name: string, content: string) =>
      api.artifactStore.put('artifacts', `${RUN}/dom/${name}`, content);
    put('evidence/why.md', '# Why');
    put('evidence/tables/orders.csv', 'a,b');
    put('evidence/run.js', 'alert(1)');
    put('evidence-of-others/why.md', 'no');
    put('note.txt', 'Hello');
    const { body } = await get('/artifacts');
    const seen = body.items.map(({ file, view }: ArtifactView) => [file, view]);
    expect(seen).toEqual([
      ['why.md', 'markdown'],
      ['tables/orders.csv', 'csv'],
      ['run.js', 'download'],
      [undefined, 'text'],
    ]);
    const table = await read('evidence', '?file=tables%2Forders.csv');
    expect(table.text).toBe('a,b');
    expect((await read('evidence', '?file=..%2Fnote.txt')).status).toBe(404);
  });

  it('knows nothing that no manifest describes', async () => {
    api.artifactStore.put('artifacts', `${RUN}/dom/shots/p2.png`, PNG);
    expect((await read('shots', '?file=p2.png')).status).toBe(404);
    expect((await read('shots')).status).toBe(404);
    expect((await read('manifest')).status).toBe(404);
    expect((await read('facts', '', 'another-node')).status).toBe(404);
  });

  it('needs its own permission, beside reading the workload', async () => {
    const path = `/nodes/${NODE_IDS.dom}/artifacts/facts`;
    expect((await get(path, mockCredentials.none.header())).status).toBe(401);
    api.decisions['agentworkload.artifact.read'] = {
      result: AuthorizeResult.DENY,
    };
    expect((await read('facts')).status).toBe(403);
    expect((await get('/artifacts')).status).toBe(403);
    api.decisions['agentworkload.read'] = { result: AuthorizeResult.DENY };
    await api.forget();
    expect((await read('facts')).status).toBe(404);
    expect(api.artifactStore.reads).toEqual([]);
  });

  it('serves archived attempts, after the run and its workload are gone', async () => {
    const { history } = api;
    runWith({});
    api.store.vanish('Workflow', { namespace: 'demo', name: 'competitors-1' });
    const { spec } = aWorkload();
    await history.upsert({
      clusterUid: api.store.clusterUid,
      workloadUid: 'workload-uid-1',
      attempt: 1,
      cluster: 'embedded',
      namespace: 'demo',
      name: 'competitors',
      pipeline: { name: 'visual-analysis-template', kind: 'WorkflowTemplate' },
      phase: 'Completed',
      ended: true,
      createdAt: '2026-11-20T12:00:00Z',
      jobId: 'competitors',
      prefix: 'runs',
      bucket: 'artifacts',
      workflow: { name: 'competitors-1', uid: 'workflow-uid-1' },
      spec,
      status: {},
      nodes: [],
      artifacts: ['manifest.json', 'facts.json'].map(file => ({
        nodeId: NODE_IDS.dom,
        step: 'dom',
        artifact: file.replace('.json', ''),
        key: `${RUN}/dom/${file}`,
      })),
    });
    expect((await read('facts')).text).toBe('{"a":1}');
  });
});

describe('GET …/proposals/{digest}', () => {
  const proposal = { actions: [{ id: 'T-1', title: 'Refund {{20}} €' }] };
  const key = `${RUN}/dom/proposal.json`;
  const readProposal = (digest = computeDigest(proposal)) =>
    request(api.server).get(`${ATTEMPT}/proposals/${digest}`);

  beforeEach(() => {
    runOf({ proposal: key });
    const proposalDigest = computeDigest(proposal);
    const gate = aGate({ nodeId: NODE_IDS.gate, proposalDigest });
    const [workload] = api.store.workloads.list();
    api.store.put({
      ...aWorkload(),
      status: { ...workload?.status, gates: [gate] },
    });
  });

  it('returns what the agent proposed when the gate opened', async () => {
    api.artifactStore.put('artifacts', key, JSON.stringify(proposal));
    const { status, body } = await readProposal();
    expect([status, body]).toEqual([200, proposal]);
    expect((await readProposal(computeDigest('another'))).status).toBe(404);
  });

  it('says that somebody changed it', async () => {
    api.artifactStore.put('artifacts', key, '{"actions":[]}');
    const changed = await readProposal();
    expect(changed.status).toBe(404);
    expect(changed.body.error.message).toContain('changed or deleted');
  });
});
