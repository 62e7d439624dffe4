import { anEnvironment, InMemoryClusterStore } from '../../../testUtils';
import { InMemoryObjects } from '../__testUtils__/InMemoryObjects';
import { readDataLoss, UNKNOWN_DATA_LOSS } from './dataLoss';

function setUp(endpoint: string, ...volumes: string[]) {
  const store = new InMemoryClusterStore({ now: () => new Date() });
  const objects = new InMemoryObjects();
  objects.put({
    ...anEnvironment(),
    data: { bucket: 'files', s3_endpoint: endpoint },
  });
  for (const name of volumes)
    objects.put({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { namespace: 'demo', name },
    });
  return { store, objects, read: () => readDataLoss(objects, store, 'demo') };
}

it.each([
  ['https://s3.demo.example', 'are kept.'],
  ['http://versitygw:7070', 'evidence in it are deleted.'],
  ['http://minio.demo.svc.corp.internal', 'evidence in it are deleted.'],
  ['', 'may be deleted.'],
])('says what happens to a bucket at "%s"', async (endpoint, text) => {
  expect(await setUp(endpoint).read()).toEqual([expect.stringContaining(text)]);
});

it('says that the logs go if there is no bucket', async () => {
  const { objects, read } = setUp('');
  objects.put({ ...anEnvironment(), data: {} });
  expect(await read()).toEqual([
    'It has no bucket, so the logs of its runs are deleted.',
  ]);
});

it('names services that only other environments still use', async () => {
  const { store, read } = setUp(
    'https://s3.example',
    'data-minio-0',
    'data-postgres-0',
    'cache',
  );
  const other = anEnvironment();
  store.put({
    ...other,
    metadata: { ...other.metadata, namespace: 'other' },
    data: { postgres_dsn: 'postgresql://pgbouncer.demo:6432/runs' },
  });
  expect(await read()).toEqual([
    'Its S3 server minio is deleted with all its files.',
    'Files in the bucket files at s3.example are kept, unless that address leads into this namespace.',
    'Its PostgreSQL database is deleted with all its data.',
    'These volumes are deleted: cache.',
    '1 other environment uses its S3 server or database. That data is deleted too.',
  ]);
});

it("promises nothing if it can't read the volumes", async () => {
  const { objects, read } = setUp('https://s3.example');
  objects.away('list', 'PersistentVolumeClaim');
  expect(await read()).toEqual([UNKNOWN_DATA_LOSS]);
});
