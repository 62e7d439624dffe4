import { mockCredentials, TestDatabases } from '@backstage/backend-test-utils';
import request from 'supertest';
import { migrate } from '../../core/storage/history/migrate';
import {
  putLaunched,
  putWaiting,
} from '../../core/wiring/__testUtils__/putWorkloads';
import { startApi } from '../../core/wiring/__testUtils__/startApi';
import { aGate } from '../../testUtils';
import { InMemoryHistory } from '../../testUtils/InMemoryHistory';

const databases = TestDatabases.create({ ids: ['SQLITE_3'] });

it('lets only the requester remind those who can decide, and not again at once', async () => {
  const db = await databases.init('SQLITE_3');
  await migrate(db);
  const api = await startApi({ history: new InMemoryHistory(), db });
  const { metadata, status } = putWaiting(api.store);
  putLaunched(api.store, metadata.name, {
    metadata: { uid: metadata.uid },
    status,
  });
  const remind = (user: string, nodeId = aGate().nodeId) =>
    request(api.server)
      .post(
        `/api/agent-workloads/workloads/embedded/demo/competitors/gates/${nodeId}/reminders`,
      )
      .set(
        'Authorization',
        mockCredentials.user.header(`user:default/${user}`),
      );
  await remind('grace').expect(403);
  await remind('ada', 'another').expect(409);
  expect((await remind('ada')).body).toEqual({
    changed: true,
    message: 'Reminder sent to 2 people',
  });
  expect((await remind('ada')).body.changed).toBe(false);
  expect(api.notifications.send.mock.calls).toMatchObject([
    [
      {
        recipients: { entityRef: ['user:default/grace', 'user:default/linus'] },
        payload: {
          topic: 'gate-reminder',
          title: expect.stringMatching(/^Reminder from ada: /),
        },
      },
    ],
  ]);
  await api.stop();
});
