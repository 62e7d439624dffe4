import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { buildRequestContent } from '../../core/domain/contract/requestContent';
import {
  PROPOSE,
  REFUNDS,
  REVIEW,
  startStops,
} from './__testUtils__/startStops';
import { createMigratedDatabases } from '../../core/storage/__testUtils__/createMigratedDatabases';

const databases = createMigratedDatabases();
const MAIL = { id: 'mail', title: 'The client sends a mail' };

describe.each(databases.eachSupportedId())('held approvals on %p', database => {
  let portal: Awaited<ReturnType<typeof startStops>>;
  beforeEach(async () => {
    portal = await startStops(await databases.init(database));
  });
  afterEach(() => portal.api.stop());

  async function decided(
    digit: string,
    actions: ProposedAction[] = [MAIL],
    decision = {},
  ) {
    const id = `approval-${digit.repeat(16)}`;
    const { requests } = portal.api.services.execution;
    const run = portal.launch([PROPOSE, REVIEW], actions, {}, undefined, id);
    await requests.add(
      {
        id,
        cluster: 'embedded',
        namespace: 'demo',
        callDigest: 'digest',
        createdAt: '2026-11-23T12:10:00Z',
      },
      buildRequestContent({ title: 'Mail', actions }).content,
    );
    await requests.bindToWorkload(id, `uid-of-${id}`);
    await portal.settle();
    await run.decide('review', decision);
    await portal.settle();
    return run;
  }

  const withStop = (id: string) => ({
    list: async (query = '') =>
      (await portal.call('get', `/emergency-stops/${id}/approvals${query}`))
        .body,
    revoke: (body: object) =>
      portal.call('post', `/emergency-stops/${id}/revocations`, body),
  });

  it("tells a request's page why the policy holds it after a release", async () => {
    const { name } = await decided('1');
    const read = async () =>
      (
        await portal.call('get', `/workloads/embedded/demo/${name}`)
      ).body.conditions.find(
        ({ type }: { type: string }) => type === 'ApprovalHeld',
      );
    const reasons = [{ code: 'freeze', message: 'Change freeze.' }];
    portal.policy.actions = [{ id: 'mail', verdict: 'deny', reasons }];
    expect(await read()).toBeUndefined();
    const { body: stop } = await portal.pull();
    await portal.wait();
    await portal.release(stop.id);
    expect(await read()).toMatchObject({
      status: 'True',
      message: expect.stringMatching(/on hold.*Change freeze/),
    });
    portal.policy.actions = [];
    expect(await read()).toBeUndefined();
  });

  it('lists what a client could still use, and revokes a received approval only by its ID', async () => {
    const received = await decided('1');
    const kept = await decided('2');
    await Promise.all([received.answer(), kept.answer()]);
    const unread = await decided('3');
    const deleted = await decided('4');
    portal.store.remove('AgentWorkload', {
      namespace: 'demo',
      name: deleted.name,
    });
    await decided('5', REFUNDS);
    await decided('6', [MAIL], { decision: 'reject', comment: 'No' });
    const { body: stop } = await portal.pull();
    const { list, revoke } = withStop(stop.id);
    expect(await unread.answer()).toMatchObject({ isHeld: true });

    const first = await list('?limit=1');
    expect(first).toMatchObject({
      items: [{ id: deleted.name, approvedBy: ['user:default/grace'] }],
      counts: { notReceived: 2, received: 2 },
    });
    expect(await list(`?cursor=${first.nextCursor}`)).toMatchObject({
      items: [{ id: unread.name }],
    });
    expect((await revoke({ allNotReceived: true })).body.revoked).toBe(2);
    expect((await revoke({ ids: [received.name, unread.name] })).body).toEqual({
      revoked: 1,
      notHeld: [unread.name],
    });
    expect(await list('?received=true')).toMatchObject({
      items: [{ id: kept.name }],
    });

    await portal.release(stop.id);
    expect((await revoke({ ids: [kept.name] })).status).toBe(409);
    expect(await kept.answer()).toMatchObject({ mayProceed: true });
    for (const run of [received, unread, deleted])
      expect(await run.answer()).toMatchObject({
        state: 'Failed',
        message: 'Revoked by user:default/ada',
      });
  });

  it.each([{ namespace: 'other' }, { namespace: 'demo', pipeline: 'other' }])(
    'revokes nothing outside the scope %j',
    async scope => {
      const run = await decided('1');
      await portal.ports.stops.save({
        id: 'other',
        scope: { cluster: 'embedded', ...scope },
        reason: 'A drill',
        by: 'user:default/ada',
        at: portal.clock.now().toISOString(),
      });
      const { body } = await withStop('other').revoke({
        ids: [run.name],
        allNotReceived: true,
      });
      expect(body).toEqual({ revoked: 0, notHeld: [run.name] });
    },
  );
});
