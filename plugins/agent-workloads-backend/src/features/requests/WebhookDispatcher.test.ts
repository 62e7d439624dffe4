import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Approval } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Webhook } from 'standardwebhooks';
import { FakeClock } from '../../testUtils';
import { RequestStore } from '../../core/storage/RequestStore';
import { WebhookDispatcher } from './WebhookDispatcher';
import { InMemoryClusterStore } from '../../testUtils/InMemoryClusterStore';
import { createTestBackend } from '../../testUtils/createTestBackend';
import { createMigratedDatabases } from '../../core/storage/__testUtils__/createMigratedDatabases';

const SECRET = `whsec_${'a'.repeat(32)}`;
const [HOUR, DAY] = [3_600_000, 86_400_000];
const databases = createMigratedDatabases();
const servers: Array<{ close(): void }> = [];
afterEach(() => servers.splice(0).forEach(server => server.close()));

const action = (state: 'running' | 'done') => [
  { id: '1', title: '1', isEdited: false, result: { state } },
];

describe.each(databases.eachSupportedId())('Webhooks on %p', database => {
  async function aRequest(payload?: 'short') {
    const knex = await databases.init(database);
    const clock = new FakeClock();
    const world = {
      status: 200,
      retryAfter: '',
      data: {} as object,
      approval: { state: 'Waiting', actions: [] } as Partial<Approval>,
      calls: [] as Array<{ id: string; type: string; isSigned: boolean }>,
    };
    const server = createServer(async (req, res) => {
      const body = Buffer.concat(await req.toArray()).toString();
      const id = String(req.headers['webhook-id']);
      const signature = new Webhook(SECRET).sign(id, clock.now(), body);
      const isSigned = req.headers['webhook-signature'] === signature;
      world.calls.push({ id, type: JSON.parse(body).type, isSigned });
      world.data = JSON.parse(body).data;
      const headers = {
        location: '/elsewhere',
        'retry-after': world.retryAfter,
      };
      res.writeHead(world.status, headers).end();
    }).listen(0, '127.0.0.1');
    servers.push(server);
    await once(server, 'listening');
    const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const requests = new RequestStore(knex);
    const store = new InMemoryClusterStore({ now: () => clock.now() });
    await requests.add(
      {
        id: 'a',
        cluster: store.name,
        namespace: 'n',
        callDigest: 'd',
        createdAt: clock.now().toISOString(),
        webhook: `${origin}/token`,
      },
      { proposal: '', evidence: [], outputs: { template: '', parameters: '' } },
    );
    const webhook = { origin, secret: SECRET, ...(payload && { payload }) };
    const { services } = createTestBackend({
      clock,
      db: knex,
      connection: { store },
      config: { approvals: { webhooks: [webhook] } },
    });
    const read = async () =>
      ({
        id: 'a',
        workload: { uid: 'u' },
        isEnded: world.approval.actions?.length === 0,
        ...world.approval,
      }) as Approval;
    /** Each pass is one of a portal that has just started. */
    const pass = () =>
      new WebhookDispatcher(services, read).reconcile(
        'a',
        new AbortController().signal,
      );
    const wait = async (ms: number) => {
      await clock.advance(ms);
      if ((await requests.listDueWebhooks(clock.now())).includes('a'))
        await pass();
    };
    const problem = async () => (await requests.get('a'))?.delivery.problem;
    return Object.assign(world, { pass, wait, problem, origin, clock, store });
  }

  it('sends nothing while another backend manages the cluster', async () => {
    const request = await aRequest();
    request.approval.state = 'Rejected';
    request.store.writeProblem = 'Another Backstage instance manages the runs';
    await request.pass();
    expect(request.calls).toEqual([]);
    request.store.writeProblem = undefined;
    await request.wait(0);
    expect(request.calls).toMatchObject([{ id: 'a_decided' }]);
  });

  it('answers once, after three days and three restarts, also with two replicas', async () => {
    const request = await aRequest();
    for (let day = 0; day < 3; day += 1) await request.wait(DAY);
    expect(request.calls).toEqual([]);
    request.approval.state = 'Rejected';
    await Promise.all([request.pass(), request.pass()]);
    await request.wait(DAY);
    expect(request.calls).toEqual([
      { id: 'a_decided', type: 'approval.decided', isSigned: true },
    ]);
  });

  it.each([
    [1_000, ['a_decided']],
    [HOUR, ['a_decided', 'a_done']],
  ])(
    'ends with isEnded if Argo needs %i ms to end the run',
    async (ms, ids) => {
      const request = await aRequest();
      request.approval = { state: 'Approved', actions: [], isEnded: false };
      await request.wait(0);
      await request.wait(ms);
      request.approval.isEnded = true;
      await request.pass();
      expect(request.calls.map(({ id }) => id)).toEqual(ids);
      expect(request.data).toMatchObject({ isEnded: true });
    },
  );

  it('says later that the actions of the portal have ended', async () => {
    const request = await aRequest();
    request.approval = { state: 'Approved', actions: action('running') };
    await request.wait(0);
    await request.wait(HOUR);
    request.approval = {
      state: 'Approved',
      actions: action('done'),
      isEnded: true,
    };
    await request.pass();
    expect(request.calls.map(({ id }) => id)).toEqual(['a_decided', 'a_done']);
  });

  it('reports a stop after the approval, and the end of the last action within seconds', async () => {
    const request = await aRequest();
    request.approval = { state: 'Approved', actions: action('running') };
    await request.wait(0);
    await request.wait(0);
    request.approval.state = 'Failed';
    await request.pass();
    await request.wait(0);
    request.approval = {
      state: 'Failed',
      actions: action('done'),
      isEnded: true,
    };
    await request.wait(2_000);
    expect(request.calls.map(({ id }) => id)).toEqual([
      'a_decided',
      'a_stopped',
      'a_done',
    ]);
  });

  it('reports a stop if a failed try may have arrived as Approved', async () => {
    const request = await aRequest();
    Object.assign(request, { status: 504 }).approval.state = 'Approved';
    await request.pass();
    request.status = 200;
    request.approval = {
      state: 'Failed',
      by: ['adam'],
      actions: [],
      isEnded: true,
    };
    await request.wait(HOUR);
    await request.wait(0);
    expect(request.calls.at(-1)?.type).toBe('approval.stopped');
  });

  it.each<[string, (now: number) => string, number]>([
    ['seconds', () => '600', 600_000],
    ['a date', now => new Date(now + 2 * HOUR).toUTCString(), 2 * HOUR],
    ['a year', () => '31536000', DAY],
    ['nonsense', () => 'soon', 5_000],
  ])('waits after a Retry-After with %s', async (_, header, pause) => {
    const request = await aRequest();
    Object.assign(request, { status: 429 }).approval.state = 'Rejected';
    request.retryAfter = header(request.clock.now().getTime());
    await request.pass();
    await request.wait(pause - 1);
    expect(request.calls).toHaveLength(1);
    await request.wait(1);
    expect(request.calls).toHaveLength(2);
  });

  it('sends nothing more after 410', async () => {
    const request = await aRequest();
    request.status = 410;
    request.approval = {
      state: 'Approved',
      actions: action('done'),
      isEnded: true,
    };
    await request.pass();
    await request.wait(DAY);
    expect(request.calls).toHaveLength(1);
    expect(await request.problem()).toContain('HTTP 410');
  });

  it('sends a short payload to an origin that wants it', async () => {
    const request = await aRequest('short');
    const short = {
      id: 'a',
      state: 'Approved',
      url: 'u',
      mayProceed: true,
      isEnded: true,
      metadata: { thread: 1 },
    } as const;
    request.approval = { ...short, title: 'Long', actions: [] };
    await request.pass();
    expect(request.data).toEqual(short);
  });

  it('tries again until the receiver takes it', async () => {
    const request = await aRequest();
    Object.assign(request, { status: 503 }).approval.state = 'Approved';
    await request.pass();
    await request.pass();
    expect(await request.problem()).toBe(
      `${request.origin} answered with HTTP 503`,
    );
    request.status = 204;
    await request.wait(5_000);
    await request.wait(DAY);
    expect(request.calls.map(({ id }) => id)).toEqual([
      'a_decided',
      'a_decided',
    ]);
    expect(await request.problem()).toBeUndefined();
  });

  it('keeps its day of retries while a stop holds the approval', async () => {
    const request = await aRequest();
    Object.assign(request, { status: 503 }).approval.state = 'Approved';
    await request.pass();
    request.approval.isHeld = true;
    for (let day = 0; day < 3; day += 1) await request.wait(DAY);
    expect(request.calls).toHaveLength(1);
    request.approval.isHeld = false;
    await request.wait(5_000);
    request.status = 200;
    await request.wait(10_000);
    expect(request.calls).toHaveLength(3);
    expect(await request.problem()).toBeUndefined();
  });

  it('follows no redirect, and gives up after a day', async () => {
    const request = await aRequest();
    Object.assign(request, { status: 307 }).approval.state = 'Expired';
    for (let hour = 0; hour < 30; hour += 1) await request.wait(HOUR);
    expect(request.calls).toHaveLength(26);
    expect(await request.problem()).toMatch(
      /aren't followed. Delivery was abandoned after a day$/,
    );
  });
});
