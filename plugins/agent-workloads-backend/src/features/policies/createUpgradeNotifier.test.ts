import { mockServices } from '@backstage/backend-test-utils';
import { FakeClock, InMemoryClusterStore } from '../../testUtils';
import { createUpgradeNotifier } from './createUpgradeNotifier';

it('waits with its notification until the catalog has somebody to tell', async () => {
  const group = 'group:default/platform';
  const members = new Map([[group, new Set<string>()]]);
  const send = jest.fn();
  const clock = new FakeClock();
  const key = { namespace: 'demo', pipeline: 'deploy' };
  const notifier = createUpgradeNotifier(
    {
      clock,
      logger: mockServices.logger.mock(),
      notifications: { send },
      approvalsConfig: { governors: [group] },
      members: { expandToUsers: async () => members },
      policyChanges: {
        listRecent: async () => [{ author: 'user:default/ada' }],
      },
      policyUpgrade: {
        announcePlatform: async () => {},
        announce: (_: unknown, notify: (...all: unknown[]) => unknown) =>
          notify(key, [{ line: 4, message: 'Changed.' }]),
      },
    } as never,
    new InMemoryClusterStore(),
  );
  const runDueWork = async () => {
    for (let turn = 0; turn < 10; turn += 1) await new Promise(setImmediate);
  };
  notifier.start();
  await runDueWork();
  expect(send).not.toHaveBeenCalled();
  members.get(group)?.add('user:default/petra');
  await clock.advance(60_000);
  await runDueWork();
  await notifier.stop();
  expect(send.mock.calls).toMatchObject([
    [
      {
        to: [group, 'user:default/ada'],
        description: expect.stringContaining('(line 4)'),
      },
    ],
  ]);
});
