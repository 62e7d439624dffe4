import { mockCredentials } from '@backstage/backend-test-utils';
import { ForwardedError } from '@backstage/errors';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { agentWorkloadEmergencyStopPermission as PERMISSION } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import request from 'supertest';
import {
  agentWorkloadNamespaceConditions,
  createAgentWorkloadNamespaceConditionalDecision,
} from '../../core/api/permissions/policyConditions';
import { listEvaluations } from '../../testUtils/listEvaluations';
import { aTemplate, aWorkload } from '../../testUtils';
import {
  PROPOSE,
  REFUNDS,
  REVIEW,
  SLOW,
  startStops,
} from './__testUtils__/startStops';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import { openTestDatabase } from '../../testUtils/openTestDatabase';

const DAY = 86_400_000;
const MESSAGE =
  'Emergency stop: user:default/ada stopped all runs (“Runaway refunds”)';
const DEMO = { cluster: 'embedded', namespace: 'demo' };
const start = async () => startStops(openTestDatabase());

it('terminates runs, drains until their pods are gone, and restarts nothing', async () => {
  const portal = await start();
  const run = portal.launch([PROPOSE, REVIEW, SLOW], []);
  await portal.settle();
  portal.store.podOwners = ['run-1-1', 'started-in-argo'];
  const { status, body: stop } = await portal.pull();
  expect([status, stop.state]).toEqual([201, 'Draining']);
  expect((await portal.pull()).body.id).toBe(stop.id);
  const applied = portal.launch([PROPOSE, REVIEW, SLOW], []);
  await portal.wait();
  expect(
    portal.store.workflows.list().map(({ spec }) => spec.shutdown),
  ).toEqual(['Terminate']);
  expect(run.status()).toMatchObject({ state: 'Stopped', message: MESSAGE });
  expect((await portal.list()).items).toMatchObject([
    { state: 'Draining', remainingPods: 1 },
  ]);
  portal.store.podOwners = ['started-in-argo'];
  await portal.wait();
  expect((await portal.list()).items).toMatchObject([
    { state: 'Stopped', remainingPods: 0, notStopped: [] },
  ]);

  expect((await portal.release(stop.id)).body.state).toBe('Released');
  await portal.wait();
  expect(portal.store.workflows.list()).toHaveLength(1);
  expect(applied.status()).toMatchObject({
    state: 'Stopped',
    message: expect.stringContaining(MESSAGE),
  });
  const ended = await portal.call(
    'get',
    `/emergency-stops/${stop.id}/workloads`,
  );
  expect(ended.body.total).toBe(2);
  expect(
    portal.api.auditor.createEvent.mock.calls.map(([{ eventId }]) => eventId),
  ).toEqual(['emergency-stop', 'emergency-stop', 'emergency-stop-release']);
});

it('keeps a second stop by another person or for another reason, until it is released too', async () => {
  const portal = await start();
  const stopAs = (user: string, reason: string) =>
    request(portal.api.server)
      .post('/api/agent-workloads/emergency-stops')
      .set('Authorization', mockCredentials.user.header(`user:default/${user}`))
      .send({ scope: {}, reason });
  const ids = [
    await stopAs('ada', 'Runaway refunds'),
    await stopAs('ada', 'A leaked key'),
    await stopAs('grace', 'Runaway refunds'),
  ].map(({ body }) => body.id);
  expect(new Set(ids).size).toBe(3);
  expect((await stopAs('ada', ' A leaked key ')).body.id).toBe(ids[1]);
  const getBlocker = async () =>
    (await portal.ports.stops.read({ ...DEMO, pipeline: 'any' })).blocker;
  expect(await getBlocker()).toMatch(/it and the later stops are released$/);
  await portal.release(ids[0]);
  await portal.release(ids[2]);
  expect(await getBlocker()).toMatch(/“A leaked key”.* until it is released$/);
  await portal.release(ids[1]);
  expect(await getBlocker()).toBeUndefined();
});

it('refuses an eleventh stop of one scope, but not a repeated one', async () => {
  const portal = await start();
  const stop = (reason: string) =>
    portal.call('post', '/emergency-stops', { scope: {}, reason });
  for (let alert = 1; alert <= 10; alert += 1)
    await stop(`Alert ${alert}`).expect(201);
  const { body } = await stop('Alert 11').expect(409);
  expect(body.error.message).toMatch(/already stopped/);
  await stop('Alert 10').expect(201);
});

it("doesn't show a stop as effective if no configured cluster is its own", async () => {
  const portal = await start();
  await portal.api.services.stops.save({
    id: 'earlier',
    scope: { ...DEMO, cluster: 'old-name' },
    reason: 'Runaway refunds',
    by: 'user:default/ada',
    at: portal.clock.now().toISOString(),
  });
  expect((await portal.list()).items).toMatchObject([
    {
      state: 'Draining',
      notStopped: [{ message: expect.stringMatching(/no effect.*"old-name"/) }],
      canRelease: true,
    },
  ]);
});

describe.each(['45', '{{=sprig.int(workflow.parameters.soak) * 60}}'])(
  'a gate with the duration %s',
  duration => {
    async function startTimed() {
      const portal = await start();
      portal.store.connections.set(
        'demo',
        aConnectedNamespace({
          templates: [{ name: 'visual-analysis-template', parameters: [] }],
          timedGates: ['review'],
          unknownRequester: 'allow',
          owner: 'group:default/market-research',
        }),
      );
      const run = portal.launch([{ name: 'review', gate: true, duration }], []);
      // A team's own workflow takes none of an agent's inputs.
      const { store } = portal;
      for (const { spec, ...template } of store.templates.list())
        store.put({ ...template, spec: { ...spec, arguments: {} } });
      for (const { spec, ...workload } of store.workloads.list())
        store.put({ ...workload, spec: { ...spec, targetUrls: undefined } });
      await portal.settle();
      expect(run.status()).toMatchObject({ state: 'Suspended' });
      return { ...portal, run };
    }

    it('is terminated without waiting for the controller', async () => {
      const { pull, store } = await startTimed();
      expect((await pull()).body.state).toBe('Draining');
      expect(store.workflows.list()[0]?.spec.shutdown).toBe('Terminate');
    });

    it('is terminated by the controller if that fails', async () => {
      const { pull, store, wait, run } = await startTimed();
      jest
        .spyOn(store, 'patchWorkflow')
        .mockRejectedValueOnce(new Error('down'));
      await pull();
      await wait();
      expect(run.status()).toMatchObject({
        state: 'Stopped',
        message: MESSAGE,
      });
    });
  },
);

it('lists a rejection under a stop as decided, and tries no policy on it', async () => {
  const portal = await start();
  const run = portal.launch([PROPOSE, REVIEW], REFUNDS);
  await portal.settle();
  await portal.pull();
  await portal.wait();
  await run.decide('review', { decision: 'reject', comment: 'No' });
  await portal.wait();
  expect((await portal.call('get', '/gates/decided')).body.items).toMatchObject(
    [{ name: run.name, outcome: 'Rejected', by: ['user:default/grace'] }],
  );
  expect(await listEvaluations(portal.api.services.db)).toEqual([]);
});

it('moves a deadline by the time under stops, and counts overlapping stops once', async () => {
  const portal = await start();
  const run = portal.launch([PROPOSE, REVIEW], REFUNDS);
  await portal.settle();
  const opened = run.gate('review');
  const first = (await portal.pull()).body;
  await portal.wait(5 * DAY);
  const second = (await portal.pull(DEMO)).body;
  await portal.wait(3 * DAY);
  await portal.release(first.id);
  await portal.wait(DAY);
  expect(run.gate('review')?.state).toBe('Waiting');
  await portal.release(second.id);
  await portal.wait(6 * DAY);
  const detail = await portal.call('get', '/workloads/embedded/demo/run-1');
  expect(Date.parse(detail.body.gateHistory[0].deadline)).toBe(
    Date.parse(opened?.deadline ?? '') + 9 * DAY,
  );
  // The CRD refuses any change of this seal.
  expect(run.gate('review')?.mac).toBe(opened?.mac);
  expect(await run.decide('review')).toBe(201);
  await portal.wait();
  expect(portal.invoke).toHaveBeenCalledTimes(2);
  expect(run.status()?.phase).toBe('Completed');
});

it.each([
  ['Reject', {}],
  ['Escalate', { escalateTo: ['user:default/ada'] }],
])(
  'lets a gate with onTimeout %s time out only at its moved deadline',
  async (onTimeout, terms) => {
    const portal = await start();
    const run = portal.launch([PROPOSE, REVIEW], [], { onTimeout, ...terms });
    const hasTimedOut = () =>
      run.gate('review')?.state !== 'Waiting' ||
      run.gate('review')?.escalation !== undefined;
    await portal.settle();
    const { id } = (await portal.pull()).body;
    await portal.wait(8 * DAY);
    await portal.release(id);
    await portal.wait(7 * DAY - 1_000);
    expect(hasTimedOut()).toBe(false);
    await portal.wait(1_000);
    expect(hasTimedOut()).toBe(true);
    const { escalation, extension } = run.gate('review') ?? {};
    expect([escalation, extension].filter(Boolean)).toHaveLength(1);
  },
);

it('terminates a running workload without waiting for the controller', async () => {
  const portal = await start();
  const run = portal.launch([SLOW], []);
  await portal.settle();
  await portal.pull();
  expect(portal.store.workflows.list()[0]?.spec.shutdown).toBe('Terminate');
  await portal.wait();
  expect(run.status()).toMatchObject({ state: 'Stopped', message: MESSAGE });
});

it('ends what a controller that was down during the stop has missed', async () => {
  const portal = await start();
  const running = portal.launch([PROPOSE, REVIEW, SLOW], []);
  await portal.settle();
  const { id } = (await portal.pull()).body;
  const applied = portal.launch([PROPOSE, REVIEW, SLOW], []);
  await portal.clock.advance(5_000);
  await portal.release(id);
  const creationTimestamp = portal.clock.now().toISOString();
  const later = portal.launch([PROPOSE, REVIEW, SLOW], []);
  const stored =
    portal.store.workloads.get({ ...DEMO, name: later.name }) ?? aWorkload();
  portal.store.put({
    ...stored,
    metadata: { ...stored.metadata, creationTimestamp },
  });
  await portal.wait();
  expect([running, applied, later].map(run => run.status()?.state)).toEqual([
    'Stopped',
    'Stopped',
    'Suspended',
  ]);
});

it('leaves other pipelines running, and refuses a scope that names nothing', async () => {
  const portal = await start();
  const run = portal.launch([SLOW], []);
  portal.store.put(aTemplate({ metadata: { name: 'other' } }));
  expect((await portal.pull({ ...DEMO, pipeline: 'other' })).status).toBe(201);
  await portal.wait();
  expect(run.status()?.phase).toBe('Running');
  for (const scope of [
    { ...DEMO, pipeline: 'typo' },
    { ...DEMO, namespace: 'typo' },
    { namespace: 'demo' },
    { ...DEMO, pipeline: '' },
  ])
    expect((await portal.pull(scope)).status).toBe(400);
});

it('starts nothing while the stops have no valid seal, and ends nothing', async () => {
  const portal = await start();
  const waiting = portal.launch([PROPOSE, REVIEW], REFUNDS, {
    mode: 'AutoApprove',
  });
  await portal.settle();
  portal.note.stored = { text: '{"stops":[],"mac":"edited"}', version: '1' };
  portal.policy.verdict = 'allow';
  const applied = portal.launch([PROPOSE, REVIEW], REFUNDS, { mode: 'Manual' });
  const repair = expect.stringContaining(
    'kubectl -n system delete lease portal.emergency-stops',
  );
  expect((await portal.list()).problems).toEqual([repair]);
  await portal.wait(8 * DAY);
  expect(applied.status()).toMatchObject({ phase: 'Pending', message: repair });
  expect(await waiting.decide('review')).toBe(409);
  expect(portal.invoke).not.toHaveBeenCalled();
  portal.note.stored = undefined;
  await portal.list();
  await portal.wait();
  expect([waiting, applied].map(run => run.status()?.phase)).toEqual([
    'Completed',
    'Suspended',
  ]);
});

it('lists a scaffolder task, and pods that it may not list', async () => {
  const portal = await start();
  const run = portal.launch([PROPOSE, REVIEW], REFUNDS);
  await portal.settle();
  const { actionStore } = portal.ports.execution;
  await run.decide('review');
  for (let turn = 0; turn < 4; turn += 1) await portal.reconcileAll();
  const [gate = ''] = (await actionStore.poll()).gates;
  const [item] = (await actionStore.getByGate(gate))?.items ?? [];
  if (item) await actionStore.claim(gate, item, 'claim');
  await actionStore.recordResult(
    gate,
    { index: 0, claim: 'claim' },
    { state: 'running', task: 'task-1' },
  );
  portal.store.podOwners = new ForwardedError('Not allowed', new Error('403'));
  const { body } = await portal.pull();
  expect(body.remainingPods).toBeUndefined();
  expect(body).toMatchObject({
    state: 'Draining',
    notStopped: [
      { message: expect.stringContaining('Apply install/') },
      { taskId: 'task-1', message: expect.stringContaining('Refund 100') },
    ],
  });
});

it('limits stopping, releasing and seeing to the caller’s permissions', async () => {
  const portal = await start();
  const { decisions, forget, server } = portal.api;
  const all = (await portal.pull()).body;
  decisions[PERMISSION.name] = createAgentWorkloadNamespaceConditionalDecision(
    PERMISSION,
    agentWorkloadNamespaceConditions.inNamespace({ namespaces: ['demo'] }),
  );
  await forget();
  const own = await portal.pull(DEMO);
  const refused = [
    await portal.pull(),
    await portal.pull({ ...DEMO, namespace: 'other' }),
    await portal.release(all.id),
  ];
  expect([own, ...refused].map(({ status }) => status)).toEqual([
    201, 403, 403, 403,
  ]);
  const asService = await request(server)
    .post(`/api/agent-workloads/emergency-stops/${own.body.id}/release`)
    .set('Authorization', mockCredentials.service.header());
  expect(asService.status).toBe(403);
  for (const name of [
    PERMISSION.name,
    'agentworkload.read',
    'agentworkload.environment.read',
  ])
    decisions[name] = { result: AuthorizeResult.DENY };
  await forget();
  expect(await portal.list()).toMatchObject({
    canStop: false,
    items: [{ id: all.id, canRelease: false }],
  });
});
