import type { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import { listRefs, startBatches } from '../batches/__testUtils__/startBatches';
import { openTestDatabase } from '../../testUtils/openTestDatabase';

jest.setTimeout(60_000);

const HOUR_MS = 60 * 60_000;

let portal: Awaited<ReturnType<typeof startBatches>>;
beforeEach(async () => {
  portal = await startBatches(openTestDatabase());
});
afterEach(() => portal.stop());

function listSent(user: string): Array<NotificationSendOptions['payload']> {
  const calls: Array<[NotificationSendOptions]> =
    portal.notifications.send.mock.calls;
  return calls
    .filter(([{ recipients }]) => JSON.stringify(recipients).includes(user))
    .map(([{ payload }]) => payload);
}

const listTitles = (user: string) => listSent(user).map(({ title }) => title);

async function wait(ms: number) {
  await portal.clock.advance(ms);
  await portal.settle();
}

it('notifies an owner once while any of their gates waits, and reminds them once @exhaustive', async () => {
  const targets = listRefs(3);
  const { id } = await portal.create({ targets });
  await portal.finish(targets.slice(0, 2), 'change');
  await portal.decide(targets[0]);
  await wait(2 * HOUR_MS);
  await portal.finish(targets, 'change');
  await portal.restartControllers();
  await wait(20 * HOUR_MS);

  const link = `/agent-workloads/batches/${id}`;
  const scope = listSent('grace')[0]?.scope;
  expect(listSent('grace')).toMatchObject([
    { link, scope, topic: 'gate-waiting', title: 'ada asks: Upgrade Node' },
    { link, scope, topic: 'gate-reminder', title: 'Reminder: Upgrade Node' },
  ]);
});

it('notifies an owner who keeps up again only after an hour', async () => {
  const targets = listRefs(3);
  await portal.create({ targets });
  for (const target of targets.slice(0, 2)) {
    await portal.finish([target], 'change');
    await portal.decide(target);
  }
  await portal.finish(targets, 'change');
  expect(listSent('grace')).toHaveLength(1);
  await wait(HOUR_MS);
  expect(listSent('grace')).toHaveLength(2);
});

it('lets the requester remind the same approvers once for the whole batch', async () => {
  const targets = listRefs(2);
  await portal.create({ targets });
  await portal.finish(targets, 'change');
  for (const target of targets)
    await portal
      .call('post', `${portal.getGatePath(target)}/reminders`)
      .expect(200);
  const [first, ...reminders] = listSent('grace');
  expect(reminders).toMatchObject([{ scope: first?.scope, link: first?.link }]);
});

it('notifies the requester once when nothing is left to do, and again after a retry', async () => {
  const targets = listRefs(3);
  const { id } = await portal.create({ targets });
  await portal.finish(targets.slice(0, 1), 'crash');
  await portal.finish(targets.slice(1), 'change');
  await portal.decide(targets[1], 'reject');
  expect(listTitles('ada')).toEqual([]);
  await portal.decide(targets[2]);
  await portal.restartControllers();
  expect(listSent('ada')).toMatchObject([
    {
      title: 'Batch finished: Upgrade Node',
      description: '1 done · 1 failed · 1 rejected',
    },
  ]);
  await portal.act(id, 'retry');
  expect(listTitles('ada')).toHaveLength(2);
});
