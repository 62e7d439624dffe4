import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import { openTestDatabase } from '../../../testUtils/openTestDatabase';
import { startApi } from '../../wiring/__testUtils__/startApi';

const BASE = '/api/agent-workloads';
const LAUNCH = {
  cluster: 'embedded',
  namespace: 'demo',
  objective: 'Compare prices',
  targetUrls: ['https://shop.example/'],
  pipeline: { name: 'visual-analysis-template' },
};

let api: Awaited<ReturnType<typeof startApi>>;
let db: ReturnType<typeof openTestDatabase>;
beforeEach(async () => {
  db = openTestDatabase();
  api = await startApi({ db });
});
afterEach(async () => {
  jest.restoreAllMocks();
  await api.stop();
});

const launch = () =>
  request(api.server)
    .post(`${BASE}/workloads`)
    .set('Authorization', mockCredentials.user.header('user:default/ada'))
    .set('Write-Id', 'click')
    .send(LAUNCH)
    .then(response => response);

/** Starts a launch, and holds it where it creates the workload. */
async function startHeldLaunch() {
  const [arrived, released] = [
    Promise.withResolvers<void>(),
    Promise.withResolvers<void>(),
  ];
  const create = api.store.createWorkload.bind(api.store);
  jest
    .spyOn(api.store, 'createWorkload')
    .mockImplementationOnce(async (...given) => {
      arrived.resolve();
      await released.promise;
      return create(...given);
    });
  const response = launch();
  await arrived.promise;
  return { response, release: released.resolve };
}

it('names a database that hangs, and later tells what became of the write', async () => {
  const { response, release } = await startHeldLaunch();
  const connection = await db.client.acquireConnection();
  await api.clock.advance(12_000);
  expect(await response).toMatchObject({
    status: 503,
    body: {
      error: {
        name: 'OutcomeUnknownError',
        message: expect.stringMatching(
          /^The database .* may still take effect/,
        ),
      },
    },
  });
  await db.client.releaseConnection(connection);
  release();
  while (!(await db('write_receipts').whereNotNull('response').first()))
    await new Promise(resolve => setImmediate(resolve));
  expect((await launch()).status).toBe(201);
  expect(api.store.workloads.list()).toHaveLength(1);
});

it('lets a request go on that is only slow', async () => {
  const { response, release } = await startHeldLaunch();
  jest
    .spyOn(Object(db).context, 'raw')
    .mockReturnValue(Promise.resolve() as never);
  await api.clock.advance(30_000);
  jest.restoreAllMocks();
  release();
  expect((await response).status).toBe(201);
});
