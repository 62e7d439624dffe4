import { mockCredentials } from '@backstage/backend-test-utils';
import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import request from 'supertest';
import { InMemoryObjects } from '../__testUtils__/InMemoryObjects';
import {
  putLaunched,
  putWaiting,
} from '../../../core/wiring/__testUtils__/putWorkloads';
import { startApi } from '../../../core/wiring/__testUtils__/startApi';
import { anEnvironment } from '../../../testUtils';
import { UNKNOWN_DATA_LOSS } from './dataLoss';

const as = (user: string) =>
  mockCredentials.user.header(`user:default/${user}`);

/** Everybody who got a notification, with its texts. */
const toldBy = (send: jest.Mock): Record<string, string> =>
  Object.fromEntries(
    send.mock.calls.flatMap(([{ recipients, payload }]) =>
      recipients.entityRef.map((person: string) => [
        person,
        `${payload.title}. ${payload.description}`,
      ]),
    ),
  );

it('tells each person once what they lose with an environment', async () => {
  const api = await startApi({
    provisioning: {
      objects: new InMemoryObjects(),
      provisioner: {} as never,
      sharedValues: {} as never,
      namespaces: ['demo'],
      remover: {
        async remove(_, { by = '', notify }) {
          await notify?.(by);
          return { state: 'Removing', remaining: [] };
        },
      },
    },
  });
  const environment = anEnvironment();
  const annotations = {
    [ANNOTATIONS.title]: 'Market research',
    [ANNOTATIONS.owner]: 'group:default/risk',
  };
  api.store.put({
    ...environment,
    metadata: { ...environment.metadata, annotations },
  });
  putWaiting(api.store);
  putLaunched(api.store, 'second');
  putLaunched(api.store, 'old', { status: { phase: 'Completed' } });
  await request(api.server)
    .post('/api/agent-workloads/schedules')
    .set('Authorization', as('ada'))
    .send({
      launch: {
        cluster: 'embedded',
        namespace: 'demo',
        name: 'nightly',
        objective: 'Compare prices',
        targetUrls: ['https://shop.example/'],
        pipeline: { name: 'visual-analysis-template' },
      },
      timing: { schedule: '0 2 * * *', timeZone: 'UTC' },
    })
    .expect(201);
  const remove = () =>
    request(api.server)
      .delete('/api/agent-workloads/environments/embedded/demo')
      .set('Authorization', as('grace'));
  expect((await remove()).status).toBe(200);
  const title = 'grace removed the environment Market research';
  const archive = `Its runs stay in History. ${UNKNOWN_DATA_LOSS}`;
  expect(toldBy(api.notifications.send)).toEqual({
    'user:default/ada': `${title}. 1 of your runs was waiting for approval: competitors. 1 of your runs was in progress: second. 1 of your schedules was deleted: nightly. ${archive}`,
    'user:default/linus': `${title}. ${archive}`,
  });
  // A removal does not wait for people to hear of it.
  api.notifications.send.mockRejectedValue(new Error('status 404'));
  expect((await remove()).status).toBe(200);
  await api.stop();
});

it('tells a team that it gets an environment, and not of each change', async () => {
  const api = await startApi({
    provisioning: {
      objects: new InMemoryObjects(),
      provisioner: { apply: async () => ({ complete: true, objects: [] }) },
      namespaces: ['demo'],
    } as never,
  });
  const ownedBy = (owner: string) => {
    const environment = anEnvironment();
    const annotations = {
      [ANNOTATIONS.title]: 'Market research',
      [ANNOTATIONS.owner]: owner,
    };
    return {
      ...environment,
      metadata: { ...environment.metadata, annotations },
    };
  };
  const apply = (owner: string) =>
    request(api.server)
      .post('/api/agent-workloads/clusters/embedded/manifests/apply')
      .set('Authorization', as('grace'))
      .send({ manifests: [ownedBy(owner)] })
      .expect(200);
  api.store.put(ownedBy('group:default/risk'));
  await apply('group:default/risk');
  expect(api.notifications.send).not.toHaveBeenCalled();
  await apply('group:default/sales');
  expect(api.notifications.send.mock.calls).toMatchObject([
    [
      {
        recipients: {
          entityRef: ['group:default/sales', 'group:default/risk'],
          excludeEntityRef: 'user:default/grace',
        },
        payload: { title: 'grace gave sales the environment Market research' },
      },
    ],
  ]);

  // Only for the same environment does a notification replace the earlier one.
  await apply('group:default/sales');
  api.store.network.namespaceUid = 'created again';
  await apply('group:default/sales');
  const [first, second, third] = api.notifications.send.mock.calls.map(
    ([{ payload }]) => payload.scope,
  );
  expect([second === first, third === first]).toEqual([true, false]);
  await api.stop();
});
