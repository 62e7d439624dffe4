import { mockCredentials } from '@backstage/backend-test-utils';
import { ServiceUnavailableError } from '@backstage/errors';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import { anEnvironment, aTemplate } from '../../../testUtils';
import { aConnectedNamespace } from '../../../testUtils/aConnectedNamespace';
import { anArchivedAttempt } from '../../wiring/__testUtils__/anArchivedAttempt';
import { recordLaunchKey } from '../launch/recordLaunchKey';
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

  it("compares what the client sent, and not today's title and owner", async () => {
    const connect = (owner: string, title: string) => {
      const templates = [{ name: 'job', parameters: [] }];
      api.store.connections.set(
        'demo',
        aConnectedNamespace({
          owner,
          templates,
          approvers: ['group:default/risk'],
        }),
      );
      const annotations = { 'workflows.argoproj.io/title': title };
      api.store.put({
        ...aTemplate({ metadata: { name: 'job', annotations } }),
        spec: {
          entrypoint: 'main',
          templates: [{ name: 'main', container: { image: 'busybox' } }],
        },
      });
    };
    const job = {
      objective: undefined,
      targetUrls: undefined,
      pipeline: { name: 'job' },
    };
    const titled = { ...job, objective: 'Mine' };
    connect('group:default/platform', 'Load');
    const first = await launch(job);
    await launch(titled, 'other-click');
    connect('group:default/risk', 'Load the orders');
    expect((await launch(job)).body).toMatchObject({
      uid: first.body.uid,
      objective: 'Load',
    });
    expect((await launch(titled)).status).toBe(409);
    expect((await launch(job, 'other-click')).status).toBe(409);
    expect(created()).toBe(2);
  });

  it('refuses the key for a launch that says something else', async () => {
    await launch({ name: 'mine' });
    const { body, status } = await launch({
      name: 'mine',
      objective: 'Delete the shop',
    });
    expect(status).toBe(409);
    expect(body.error.message).toBe(
      'This Idempotency-Key has already launched the run mine with other content. Use a new key for another launch',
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
      'The run mine already exists in the namespace demo. Choose another name',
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

describe('a launch that the cleanup has removed', () => {
  const BASE = '/api/agent-workloads/workloads';
  const MINE = `${BASE}/embedded/demo/mine`;
  const DENY = { result: AuthorizeResult.DENY } as const;
  const named = { name: 'mine' };

  async function cleanUp() {
    for (const workload of api.store.workloads.list()) {
      const { metadata, spec } = workload;
      await api.history.upsert({
        ...anArchivedAttempt(api.store),
        name: metadata.name,
        workloadUid: metadata.uid,
        spec,
        finishedAt: metadata.creationTimestamp,
      });
      await recordLaunchKey(api.services, api.store, workload);
      api.store.put({ ...workload, metadata: { ...metadata, finalizers: [] } });
      api.store.remove('AgentWorkload', metadata);
    }
  }

  async function launchAndCleanUp(body: object = named): Promise<string> {
    const { uid } = (await launch(body)).body;
    await cleanUp();
    return uid;
  }

  it.each([named, {}])(
    'answers its key from the archive, and refuses other content: %j',
    async body => {
      const uid = await launchAndCleanUp(body);
      expect(await launch(body)).toMatchObject({
        status: 201,
        body: { uid, archived: true },
      });
      const other = { ...body, objective: 'Delete the shop' };
      expect((await launch(other)).status).toBe(409);
      const preview = await request(api.server)
        .post(`${BASE}?dryRun=true`)
        .set({ Authorization: as('ada'), 'Idempotency-Key': KEY })
        .send({ ...REQUEST, ...other });
      expect(preview.body.problems[0].message).toContain('with other content');
      expect(created()).toBe(0);
    },
  );

  it.each(['before', 'after'])(
    'launches nothing if it goes right %s the repeat reads the cluster',
    async when => {
      const { uid } = (await launch()).body;
      const read = api.store.readWorkload.bind(api.store);
      jest
        .spyOn(api.store, 'readWorkload')
        .mockImplementationOnce(async ref => {
          if (when === 'before') await cleanUp();
          return read(ref).finally(cleanUp);
        });
      expect((await launch()).body.uid).toBe(uid);
      expect(created()).toBe(0);
    },
  );

  it('launches nothing while the keys are unreadable', async () => {
    await launchAndCleanUp();
    jest
      .spyOn(api.services.launchKeys, 'listByName')
      .mockRejectedValue(new Error('no connection'));
    expect((await launch(named)).status).toBe(500);
    expect(created()).toBe(0);
  });

  it('keeps its name until somebody with the permission deletes it', async () => {
    const uid = await launchAndCleanUp();
    const remove = () =>
      request(api.server)
        .delete(MINE)
        .query({ uid })
        .set('Authorization', as('ada'));
    api.decisions['agentworkload.delete'] = DENY;
    await remove().expect(404);
    expect((await launch(named, 'second-click')).body.error.message).toBe(
      'The run mine already exists in the history of the namespace demo. Choose another name',
    );
    delete api.decisions['agentworkload.delete'];
    expect((await remove()).body.changed).toBe(true);
    expect((await launch(named, 'second-click')).status).toBe(201);
  });

  it('leaves its name to an environment that was created again', async () => {
    await launchAndCleanUp();
    const environment = anEnvironment();
    environment.metadata.creationTimestamp = '2026-11-24T00:00:00Z';
    api.store.put(environment);
    expect((await launch(named, 'second-click')).status).toBe(201);
  });

  it('keeps its key for as long as the archive has it', async () => {
    const uid = await launchAndCleanUp();
    await api.services.launchKeys.prune();
    expect((await launch(named)).body.uid).toBe(uid);
    await api.history.prune(new Date('2027-01-01'));
    await api.services.launchKeys.prune();
    await launch(named);
    expect(created()).toBe(1);
  });

  it('tells only its readers to copy it instead of running it again', async () => {
    await launchAndCleanUp();
    const runAgain = async () => {
      const { body } = await request(api.server)
        .post(`${MINE}/run-again`)
        .set('Authorization', as('ada'))
        .send({ attempt: 1, specDigest: `sha256:${'0'.repeat(64)}` })
        .expect(404);
      return body.error.message;
    };
    expect(await runAgain()).toContain('Edit and run again');
    api.decisions['agentworkload.read'] = DENY;
    expect(await runAgain()).toMatch(/^There is no run/);
  });
});
