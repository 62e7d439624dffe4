import type { Approval } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { FakeClock } from '../../testUtils';
import { ApprovalAnswers } from './ApprovalAnswers';

type Options = ConstructorParameters<typeof ApprovalAnswers>[0];

it.each(['the client disconnects', 'the backend shuts down'])(
  'ends a long poll when %s',
  async event => {
    const clock = new FakeClock();
    const answers = new ApprovalAnswers({ clock } as unknown as Options);
    const waiting = { state: 'Waiting', isEnded: false } as Approval;
    const read = jest.spyOn(answers, 'getById').mockResolvedValue(waiting);
    const client = new AbortController();
    const answer = answers.waitFor('a', 25, {
      credentials: mockCredentials.user(),
      signal: client.signal,
    });
    await clock.advance(0);
    if (event === 'the client disconnects') client.abort();
    else answers.stop();
    await clock.advance(1_000);
    expect(await answer).toBe(waiting);
    expect(read).toHaveBeenCalledTimes(1);
  },
);

it('withdraws nothing once the caller may proceed', async () => {
  const requestStore = { get: async () => undefined };
  const options = {
    requestStore,
    auth: mockServices.auth(),
  } as unknown as Options;
  const answers = new ApprovalAnswers(options);
  const done = { state: 'Approved', mayProceed: true } as Approval;
  jest.spyOn(answers, 'getById').mockResolvedValue(done);
  const { signal } = new AbortController();
  const credentials = mockCredentials.user();
  expect(await answers.withdraw('a', { credentials, signal })).toBe(done);
});
