import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import { startApi } from '../../wiring/__testUtils__/startApi';

const LAUNCH = {
  cluster: 'embedded',
  namespace: 'demo',
  objective: 'Compare prices',
  targetUrls: ['https://shop.example/'],
  pipeline: { name: 'visual-analysis-template' },
};

let api: Awaited<ReturnType<typeof startApi>>;
beforeEach(async () => {
  api = await startApi();
});
afterEach(async () => {
  jest.restoreAllMocks();
  await api.stop();
});

/** Without an `Idempotency-Key`, each call that gets through launches a run. */
const launch = ({ body = {}, id = 'click', user = 'ada' } = {}) =>
  request(api.server)
    .post('/api/agent-workloads/workloads')
    .set('Authorization', mockCredentials.user.header(`user:default/${user}`))
    .set('Write-Id', id)
    .send({ ...LAUNCH, ...body });
const countRuns = () => api.store.workloads.list().length;
const NAMED = { body: { name: 'mine' } };

it('answers a repeat with the first response, and makes the write once', async () => {
  const first = await launch();
  expect(first.status).toBe(201);
  expect(await launch()).toMatchObject({ status: 201, body: first.body });
  expect(countRuns()).toBe(1);
});

it.each([
  ['ID', { id: 'next click' }],
  ['user', { user: 'grace' }],
  ['body', { body: { objective: 'Compare sizes' } }],
])('makes a write with another %s', async (_, other) => {
  await launch();
  await launch(other);
  expect(countRuns()).toBe(2);
});

it('repeats a refusal', async () => {
  await launch({ ...NAMED, id: 'earlier' });
  const first = await launch(NAMED);
  expect(first.status).toBe(409);
  expect(await launch(NAMED)).toMatchObject({ status: 409, body: first.body });
});

it('makes a write whose first try failed before it took effect', async () => {
  jest
    .spyOn(api.store, 'createWorkload')
    .mockRejectedValueOnce(new Error('no connection'));
  expect((await launch()).status).toBe(500);
  expect((await launch()).status).toBe(201);
  expect(countRuns()).toBe(1);
});

it('reports no refusal that an unfinished first try may have caused', async () => {
  api.auditEvent.success.mockRejectedValueOnce(new Error('no connection'));
  expect((await launch(NAMED)).status).toBe(500);
  expect(countRuns()).toBe(1);
  expect((await launch(NAMED)).status).toBe(503);
});

it('makes a write whose receipt can’t be stored', async () => {
  await api.db.schema.dropTable('write_receipts');
  expect((await launch()).status).toBe(201);
});

it('doesn’t wait for a database that hangs', async () => {
  jest.spyOn(api.services.writeReceipts, 'begin').mockImplementation(() => {
    setImmediate(() => void api.clock.advance(2_000));
    return new Promise(() => {});
  });
  expect((await launch()).status).toBe(201);
});
