import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import {
  putLaunched,
  putWaiting,
} from '../../core/wiring/__testUtils__/putWorkloads';
import { startApi } from '../../core/wiring/__testUtils__/startApi';
import { aGate } from '../../testUtils';
import { getGateNotificationScope } from './gateNotifications';
import { NotificationStore } from './NotificationStore';
import { openTestDatabase } from '../../testUtils/openTestDatabase';

async function startWithWaitingGate() {
  const db = openTestDatabase();
  const api = await startApi({ db });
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
  return { api, db, metadata, gate: status!.gates![0]!, remind };
}

it('lets only the requester remind those who can decide, and not again at once', async () => {
  const { api, remind } = await startWithWaitingGate();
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

it.each([
  ['replaces the original notification', true],
  ['is not replaced by an original notification that comes later', false],
])('sends a reminder that %s', async (_, isOriginalSent) => {
  const { api, db, metadata, gate, remind } = await startWithWaitingGate();
  const scope = getGateNotificationScope(gate);
  const people = ['user:default/grace'];
  const sent = { scope, people, workloadUid: metadata.uid, attempt: 1 };
  if (isOriginalSent)
    await new NotificationStore(db).put(
      api.store.clusterUid,
      metadata,
      { ...sent, content: 'waiting' },
      new Date(),
    );
  await remind('ada').expect(200);
  const [[{ payload }]] = api.notifications.send.mock.calls;
  expect(payload.scope === scope).toBe(isOriginalSent);
  await api.stop();
});
