import { mockServices } from '@backstage/backend-test-utils';
import { toErrorReason } from '../../core/domain/rules/policyErrors';
import {
  aGate,
  aWorkload,
  FakeClock,
  InMemoryClusterStore,
} from '../../testUtils';
import { createErrorNotifier } from './createErrorNotifier';
import { openTestDatabase } from '../../testUtils/openTestDatabase';

it('tells the owners of each policy once, also after a restart, and quotes no values', async () => {
  const db = openTestDatabase();
  const group = 'group:default/platform';
  const store = new InMemoryClusterStore();
  const send = jest.fn();
  const notifier = createErrorNotifier(
    {
      db,
      clock: new FakeClock(),
      logger: mockServices.logger.mock(),
      notifications: { send },
      approvalsConfig: { governors: [group] },
      members: {
        expandToUsers: async () =>
          new Map([[group, new Set(['user:default/petra'])]]),
      },
      policyChanges: {
        listRecent: async () => [{ author: 'user:default/ada' }],
      },
    } as never,
    store,
  );
  for (const file of ['visual-analysis-template.rego', 'gate.rego']) {
    const sent = new Promise(resolve => send.mockImplementation(resolve));
    notifier.start();
    const reasons = [
      toErrorReason({ file, line: 4, message: 'private' }, { isStrict: false }),
    ];
    const policy = {
      engine: 'test',
      verdict: 'allow' as const,
      reasons,
      evaluatedAt: '2026-11-23T12:05:00Z',
      inputDigest: 'sha256:1',
    };
    store.put(
      aWorkload({
        metadata: { name: file, uid: file },
        status: { gates: [aGate({ policy })] },
      }),
    );
    await sent;
    await notifier.stop();
  }
  const description = expect.stringMatching(/line 4.*strict_errors := true/);
  expect(send.mock.calls.flat()).toMatchObject([
    { to: [group, 'user:default/ada'], description },
    { to: [group], title: 'The platform policy had an error' },
  ]);
  expect(JSON.stringify(send.mock.calls)).not.toContain('private');
});
