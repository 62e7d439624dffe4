import { mockCredentials } from '@backstage/backend-test-utils';
import { ServiceUnavailableError } from '@backstage/errors';
import request from 'supertest';
import { aTemplate } from '../../../testUtils';
import { startApi } from '../../wiring/__testUtils__/startApi';

const REQUEST = {
  cluster: 'embedded',
  namespace: 'demo',
  objective: 'Compare prices',
  targetUrls: ['https://shop.example/'],
  pipeline: { name: 'visual-analysis-template' },
};
const KEY = 'click-of-ada';
const as = (user: string) =>
  mockCredentials.user.header(`user:default/${user}`);

let api: Awaited<ReturnType<typeof startApi>>;
beforeEach(async () => {
  api = await startApi();
});
afterEach(() => api.stop());

const launch = async (body: object = {}, key = KEY, who = as('ada')) =>
  request(api.server)
    .post('/api/agent-workloads/workloads')
    .set('Authorization', who)
    .set('Idempotency-Key', key)
    .send({ ...REQUEST, ...body });
const created = () => api.store.workloads.list().length;

describe('POST /workloads with an Idempotency-Key', () => {
  it.each([
    { what: 'a name', body: { name: 'mine' } },
    { what: 'no name', body: {} },
  ])('launches once when the answer is lost, with $what', async ({ body }) => {
    api.auditEvent.success.mockRejectedValueOnce(new Error('no connection'));
    expect((await launch(body)).status).toBe(500);
    const again = await launch(body);
    expect(again.status).toBe(201);
    expect(again.body).toMatchObject({
      uid: api.store.workloads.list()[0]?.metadata.uid,
      requester: 'user:default/ada',
    });
    expect(created()).toBe(1);
  });

  it('finds what was created when the answer of the API server is lost', async () => {
    const create = api.store.createWorkload.bind(api.store);
    jest
      .spyOn(api.store, 'createWorkload')
      .mockImplementationOnce(async (...launched) => {
        await create(...launched);
        throw new ServiceUnavailableError('The Kubernetes API did not answer');
      });
    expect((await launch()).status).toBe(201);
    expect(created()).toBe(1);
  });

  it('launches once when the same call comes twice at once', async () => {
    const both = await Promise.all([launch(), launch()]);
    expect(both.map(({ status }) => status)).toEqual([201, 201]);
    expect(both[0].body.uid).toBe(both[1].body.uid);
    expect(created()).toBe(1);
  });

  it('finds its workload although the pipeline is gone by now', async () => {
    const { body } = await launch();
    api.store.put(aTemplate({ metadata: { labels: {} } }));
    expect((await launch({}, 'another-key')).status).toBe(400);
    expect((await launch()).body.uid).toBe(body.uid);
  });

  it('previews under the name that the launch gets, before it and after', async () => {
    const preview = () =>
      request(api.server)
        .post('/api/agent-workloads/workloads?dryRun=true')
        .set('Authorization', as('ada'))
        .set('Idempotency-Key', KEY)
        .send(REQUEST);
    const before = await preview();
    const { body } = await launch();
    expect(before.body).toMatchObject({ name: body.name, problems: [] });
    expect((await preview()).body).toEqual(before.body);
  });

  it('refuses the key for a launch that says something else', async () => {
    await launch({ name: 'mine' });
    const { body, status } = await launch({
      name: 'mine',
      objective: 'Delete the shop',
    });
    expect(status).toBe(409);
    expect(body.error.message).toBe(
      'This Idempotency-Key has already launched the workload mine with other content. Use a new key for another launch',
    );
    expect(created()).toBe(1);
  });

  it.each([
    { whose: 'another key', key: 'second-click', who: as('ada') },
    { whose: 'another person', key: KEY, who: as('grace') },
  ])('takes the name for taken with $whose', async ({ key, who }) => {
    await launch({ name: 'mine' });
    const { body, status } = await launch({ name: 'mine' }, key, who);
    expect(status).toBe(409);
    expect(body.error.message).toBe(
      'The workload mine already exists in the namespace demo. Choose another name',
    );
  });

  it('launches as often as there are keys', async () => {
    await launch({}, 'first-click');
    await launch({}, 'second-click');
    expect(created()).toBe(2);
  });

  it('refuses a key that is too short to be unique', async () => {
    expect((await launch({}, 'short')).status).toBe(400);
  });
});
