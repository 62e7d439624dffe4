import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { anArchivedAttempt } from '../../../core/wiring/__testUtils__/anArchivedAttempt';
import { anEnvironment, InMemoryClusterStore } from '../../../testUtils';
import { anArchive } from '../../../testUtils/openTestDatabase';
import {
  assertBucketsNotInherited,
  checkInheritedBucket,
} from './inheritedBucket';

const SHARED = { s3_endpoint: 'https://s3.example.com' };

function environmentOf(owner: string, data = {}) {
  const environment = anEnvironment({ ...SHARED, ...data });
  environment.metadata.annotations = { [ANNOTATIONS.owner]: owner };
  return environment;
}

/** Market Research had the namespace `demo` and the bucket `artifacts` until November 20. */
async function start() {
  const store = new InMemoryClusterStore({ namespaces: ['demo'] });
  const history = anArchive();
  await history.upsert(anArchivedAttempt(store));
  const create = (owner: string, data = {}) => {
    const { metadata, ...rest } = environmentOf(owner, data);
    const { name, namespace, annotations } = metadata;
    return assertBucketsNotInherited(history, store, {
      manifests: [{ ...rest, metadata: { name, namespace, annotations } }],
    });
  };
  const check = () => checkInheritedBucket(history, store, 'demo');
  return { store, history, create, check };
}

it("keeps a new environment out of the bucket with another team's files", async () => {
  const { create } = await start();
  await expect(create('risk')).rejects.toThrow(
    /The bucket artifacts has the files of an earlier environment.*Enter another name/,
  );
});

it.each([
  ['the same team', 'market-research', {}],
  ['another bucket', 'risk', { bucket: 'risk-files' }],
  ['a server of its own', 'risk', { s3_endpoint: 'http://versitygw:7070' }],
])('allows %s', async (_, owner, data) => {
  const { create } = await start();
  await expect(create(owner, data)).resolves.toBeUndefined();
});

it('remembers the bucket of an owner before the last one', async () => {
  const { store, history, create } = await start();
  await history.upsert({
    ...anArchivedAttempt(store),
    workloadUid: 'later',
    owner: 'group:default/sales',
    createdAt: '2026-11-22T12:00:00Z',
    bucket: 'sales-files',
  });
  await expect(create('risk')).rejects.toThrow('earlier environment');
});

it('refuses a later move into that bucket', async () => {
  const { store, create } = await start();
  store.put(environmentOf('risk', { bucket: 'risk-files' }));
  await expect(create('risk')).rejects.toThrow('earlier environment');
});

it('warns of one that was applied with kubectl, and still lets it be updated', async () => {
  const { store, create, check } = await start();
  store.put(environmentOf('risk'));
  expect(await check()).toEqual([
    expect.objectContaining({
      what: expect.stringContaining('earlier environment'),
      warning: true,
    }),
  ]);
  await expect(create('risk')).resolves.toBeUndefined();
});

it("doesn't take the runs of the environment's launchers for earlier ones", async () => {
  const { store, check } = await start();
  const environment = environmentOf('risk');
  environment.metadata.creationTimestamp = '2026-11-01T00:00:00Z';
  store.put(environment);
  expect(await check()).toEqual([]);
});
