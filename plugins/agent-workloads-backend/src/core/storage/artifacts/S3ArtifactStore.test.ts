import type { RequestListener } from 'node:http';
import { S3Client } from '@aws-sdk/client-s3';
import { startS3 } from './__testUtils__/startS3';
import { findAccessDenied } from './AccessDeniedError';
import { readAll } from './readAll';
import { S3ArtifactStore } from './S3ArtifactStore';

const LOCATION = { bucket: 'artifacts', key: 'runs/a b/facts.json' };
const { signal } = new AbortController();

let server: Awaited<ReturnType<typeof startS3>> | undefined;
let store: S3ArtifactStore | undefined;
afterEach(() => {
  jest.restoreAllMocks();
  store?.close();
  server?.close();
});

async function storeThat(answer: RequestListener): Promise<S3ArtifactStore> {
  server = await startS3(answer);
  store = open(server.port);
  return store;
}

function open(port: number): S3ArtifactStore {
  return new S3ArtifactStore({
    endpoint: `http://127.0.0.1:${port}`,
    region: 'us-east-1',
    credentials: { accessKeyId: 'key', secretAccessKey: 'secret' },
    forcePathStyle: true,
  });
}

const s3Error =
  (status: number, code: string): RequestListener =>
  (_req, res) => {
    res.writeHead(status, { 'Content-Type': 'application/xml' });
    res.end(`<Error><Code>${code}</Code><Message>no</Message></Error>`);
  };

describe('S3ArtifactStore', () => {
  it('asks path-style, signed, for exactly the object', async () => {
    let asked = '';
    let signature = '';
    const s3 = await storeThat((req, res) => {
      asked = `${req.method} ${req.url}`;
      signature = req.headers.authorization ?? '';
      res.end('{"a":1}');
    });
    const object = await s3.read(LOCATION, { signal });
    expect(object).toMatchObject({ contentLength: 7, totalLength: 7 });
    expect((await readAll(object.body, 100)).toString()).toBe('{"a":1}');
    expect(asked).toMatch(/^GET \/artifacts\/runs\/a%20b\/facts\.json/);
    expect(signature).toContain('AWS4-HMAC-SHA256 Credential=key/');
  });

  it('asks for a range, and tells the whole length', async () => {
    const s3 = await storeThat((req, res) => {
      expect(req.headers.range).toBe('bytes=2-4');
      res.writeHead(206, {
        'Content-Length': '3',
        'Content-Range': 'bytes 2-4/10',
      });
      res.end('cde');
    });
    const range = 'bytes=2-4';
    const { body, ...lengths } = await s3.read(LOCATION, { signal, range });
    body.destroy();
    expect(lengths).toEqual({
      contentLength: 3,
      totalLength: 10,
      contentRange: 'bytes 2-4/10',
    });
  });

  it.each([
    { status: 404, code: 'NoSuchKey', name: 'NotFoundError' },
    { status: 404, code: 'NoSuchBucket', name: /^Error$|Forwarded/ },
    { status: 404, code: 'InvalidAccessKeyId', name: /^Error$|Forwarded/ },
    { status: 403, code: 'AccessDenied', name: /^Error$|Forwarded/ },
    { status: 503, code: 'SlowDown', name: 'ServiceUnavailableError' },
    { status: 500, code: 'InternalError', name: 'ServiceUnavailableError' },
  ])('turns $code into $name', async ({ status, code, name }) => {
    const s3 = await storeThat(s3Error(status, code));
    const error = await s3.read(LOCATION, { signal }).catch(e => e);
    expect(error.name).toMatch(name);
    expect(error.message).toMatch(/runs\/a b\/facts\.json|127\.0\.0\.1/);
    expect(findAccessDenied(error)?.message).toBe(
      code === 'AccessDenied' ? 'AccessDenied (HTTP 403): no' : undefined,
    );
  });

  it('says that the store does not answer when nobody listens', async () => {
    const { port, close } = await startS3(() => {});
    close();
    store = open(port);
    await expect(store.read(LOCATION, { signal })).rejects.toMatchObject({
      name: 'ServiceUnavailableError',
      message: expect.stringContaining(`127.0.0.1:${port}`),
    });
  });

  it('stops when the caller gives up', async () => {
    const s3 = await storeThat(() => {});
    const caller = new AbortController();
    const answer = s3.read(LOCATION, { signal: caller.signal });
    caller.abort(new Error('gone away'));
    await expect(answer).rejects.toThrow('gone away');
  });

  it('ends a listing at an empty continuation token', async () => {
    let calls = 0;
    const s3 = await storeThat((_req, res) => {
      calls += 1;
      res.end(
        '<ListBucketResult><NextContinuationToken/><Contents><Key>evidence/a.md</Key></Contents></ListBucketResult>',
      );
    });
    const location = { bucket: 'artifacts', key: 'evidence' };
    expect(await s3.list(location, { signal, limit: 5 })).toHaveLength(1);
    expect(calls).toBe(1);
  });

  it("signs again for the bucket's region", async () => {
    const s3 = await storeThat((req, res) => {
      if (req.headers.authorization?.includes('/eu-west-1/')) res.end('text');
      else {
        res.setHeader('x-amz-bucket-region', 'eu-west-1');
        s3Error(301, 'PermanentRedirect')(req, res);
      }
    });
    const { body } = await s3.read(LOCATION, { signal });
    expect((await readAll(body, 100)).toString()).toBe('text');
  });

  const headers = { 'x-amz-bucket-region': 'eu-west-1' };
  it.each([
    [301, { $response: { statusCode: 301, headers } }],
    [307, { $response: { statusCode: 307, headers } }],
    [400, { $response: { statusCode: 400 }, Region: 'eu-west-1' }],
  ])(
    "changes a configured endpoint of AWS to that of the bucket's region after %i",
    async (_, refusal) => {
      const hosts: Array<string | undefined> = [];
      jest
        .spyOn(S3Client.prototype, 'send')
        .mockImplementation(async function send(this: S3Client) {
          hosts.push((await this.config.endpoint?.())?.hostname);
          if ((await this.config.region()) === 'eu-west-1') return {};
          throw Object.assign(new Error(), refusal);
        });
      store = new S3ArtifactStore({
        endpoint: 'https://s3.us-east-1.amazonaws.com',
        region: 'us-east-1',
        forcePathStyle: false,
      });
      await store.read(LOCATION, { signal });
      expect(hosts).toEqual([
        's3.us-east-1.amazonaws.com',
        's3.eu-west-1.amazonaws.com',
      ]);
    },
  );

  it('lists the files of an artifact, page by page', async () => {
    const asked: string[] = [];
    const s3 = await storeThat((req, res) => {
      const query = new URL(req.url ?? '', 'http://s3').searchParams;
      const token = query.get('continuation-token');
      asked.push(`${query.get('prefix')} ${token}`);
      const object = (key: string) =>
        `<Contents><Key>${key}</Key><Size>3</Size><ETag>"e"</ETag><LastModified>2026-12-01T00:00:00Z</LastModified></Contents>`;
      res.end(
        `<ListBucketResult>${
          token
            ? object('evidence/b.md')
            : `${object('evidence/')}${object(
                'evidence/a.md',
              )}<NextContinuationToken>2</NextContinuationToken>`
        }</ListBucketResult>`,
      );
    });
    const location = { bucket: 'artifacts', key: 'evidence' };
    const found = await s3.list(location, { signal, limit: 5000 });
    expect(asked).toEqual(['evidence/ null', 'evidence/ 2']);
    expect(found).toEqual([
      {
        key: 'evidence/a.md',
        bytes: 3,
        version: '"e" 2026-12-01T00:00:00.000Z',
      },
      expect.objectContaining({ key: 'evidence/b.md' }),
    ]);
  });
});
