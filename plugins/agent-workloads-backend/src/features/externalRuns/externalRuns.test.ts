import { NO_DEADLINE } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ForwardedError } from '@backstage/errors';
import { listEvaluations } from '../../testUtils/listEvaluations';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import { AccessDeniedError } from '../../core/storage/artifacts/AccessDeniedError';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import { until } from '../../testUtils/until';
import {
  LATER,
  REF,
  start,
  stopBackends,
} from './__testUtils__/startExternalRun';

const DAY_MS = 86_400_000;
const REJECT = { decision: 'reject', comment: 'Not today' } as const;
const ROLLBACK = [{ name: 'rollback', depends: 'approve.Failed' }];
const QUESTIONS = {
  inputs: { parameters: [{ name: 'go', enum: ['yes', 'no'] }] },
  outputs: {
    parameters: [
      { name: 'go', globalName: 'verdict', valueFrom: { supplied: {} } },
      { name: 'note', valueFrom: { supplied: {} } },
    ],
  },
};

afterEach(stopBackends);

it("is found by Argo's title, its values and its label, but not by a secret", async () => {
  const run = await start({
    labels: { 'backstage.io/kubernetes-id': 'orders' },
    annotations: { 'workflows.argoproj.io/title': '**Ship** as swordfish42' },
    parameters: [
      { name: 'env', value: 'production' },
      { name: 'db-password', value: 'swordfish42' },
    ],
  });
  const expectMatches = async (archived: boolean) => {
    const list = async (query: string) =>
      (await run.call('get', `/workloads?archived=${archived}&${query}`)).body
        .items;
    for (const query of [
      'q=ship',
      `q=${REF.name}`,
      'q=production',
      'q=env%3Dproduction',
      `q=workflow/${REF.name}`,
      'kubernetesId=orders',
    ])
      expect(await list(query)).toMatchObject([{ objective: 'Ship as ***' }]);
    for (const query of [
      'q=swordfish',
      'q=db-password%3Dswordfish42',
      'q=stage%3Dproduction',
      'kubernetesId=billing',
      'target=component:default/orders',
    ])
      expect(await list(query)).toEqual([]);
  };
  await expectMatches(false);
  await run.decide();
  await run.argo({ status: { phase: 'Succeeded', finishedAt: LATER } });
  await expectMatches(true);
});

it('gives a decision the values of its run, and finds it by them, with the permission and the masks of the list', async () => {
  const run = await start({
    parameters: [
      { name: 'env', value: 'production' },
      { name: 'db-password', value: 'swordfish42' },
    ],
  });
  const find = async (q: string) =>
    (
      await run.call(
        'get',
        `/gates/decided?withRuns=true&q=${encodeURIComponent(q)}`,
      )
    ).body.items;
  const expectMatches = async () => {
    const parameters = [
      { name: 'env', value: 'production' },
      { name: 'db-password', value: '***' },
    ];
    expect(await find('env=production')).toMatchObject([
      { run: { parameters } },
    ]);
    expect(await find('stage=production')).toEqual([]);
    expect(await find('swordfish')).toEqual([]);
  };
  await run.decide();
  await expectMatches();
  await run.argo({ status: { phase: 'Succeeded', finishedAt: LATER } });
  for (const workload of run.store.workloads.list())
    run.store.workloads.receive(workload, true);
  await expectMatches();

  await run.denyValues();
  expect(await find('env=production')).toEqual([]);
  const [gate] = await find(REF.name);
  expect(gate.run.external.workflowName).toBe(REF.name);
  expect(gate.run.parameters).toBeUndefined();
});

it('waits for people indefinitely, and then writes only their approval', async () => {
  const run = await start();
  await run.clock.advance(30 * DAY_MS);
  await run.settle();
  expect(run.gate()).toMatchObject({ state: 'Waiting', deadline: NO_DEADLINE });
  expect(run.workflow()).toBe(run.submitted);
  expect(run.store.workloads.list()[0]?.metadata.finalizers).toBeUndefined();

  expect(await run.decide({}, 'ada')).toBe(403);
  expect(await run.decide({ ...REJECT, decision: 'sendBack' })).toBe(400);
  expect(await run.decide()).toBe(201);
  expect([run.gate()?.state, run.node()?.phase]).toEqual([
    'Approved',
    'Succeeded',
  ]);
  expect(
    run.store.writes.filter(write => /Workflow|File|Finalizer/.test(write)),
  ).toEqual(['patchWorkflow']);
});

it.each([
  ['a denial', { verdict: 'deny' }, 409],
  [
    'unknownRequester: refuse',
    { connection: { unknownRequester: 'refuse' } },
    409,
  ],
  [
    'being the creator',
    { labels: { 'workflows.argoproj.io/creator-preferred-username': 'Grace' } },
    403,
  ],
  [
    "being the creator in Argo's encoding",
    { labels: { 'workflows.argoproj.io/creator': 'user-default-grace' } },
    403,
  ],
] as const)(
  'only disables Approve because of %s',
  async (_name, options, code) => {
    const run = await start(options);
    expect(await run.decide()).toBe(code);
    expect(run.workflow()).toBe(run.submitted);
    expect(await run.decide(REJECT, 'linus')).toBe(201);
    expect(run.gate()?.state).toBe('Rejected');
  },
);

it("keeps a team's gates out of policy trials", async () => {
  const { services, store, decide } = await start();
  await decide();
  const { gateEvaluations } = services;
  expect(await listEvaluations(services.db)).toHaveLength(1);
  const key = { namespace: REF.namespace, pipeline: REF.name };
  const pages = gateEvaluations.listRecent(store.clusterUid, key, 1);
  expect((await pages.next()).done).toBe(true);
});

it('says that it no longer follows a run in a namespace that it stopped watching', async () => {
  const run = await start();
  run.store.disconnect('demo');
  jest.spyOn(run.store.workloads, 'get').mockReturnValue(undefined);
  const { body } = await run.call('get', run.path);
  expect(body.message).toMatch(/no longer connected/);
});

it('follows a run to its end after its namespace was disconnected', async () => {
  const run = await start();
  run.store.connections.delete('demo');
  expect(await run.decide()).toBe(409);
  expect(await run.decide({ ...REJECT, decision: 'sendBack' })).toBe(409);
  expect(run.status()?.phase).toBe('Suspended');
  expect((await run.pass()).requeueAt).toBeDefined();
  const end = { phase: 'Succeeded', finishedAt: LATER };
  const ended = structuredClone(run.workflow());
  Object.assign(ended.status ?? {}, end);
  Object.assign(ended.status?.nodes?.['gate-0'] ?? {}, end);
  // Nothing watches it any more, so only the API server has it.
  jest.spyOn(run.store.externalWorkflows, 'get').mockReturnValue(undefined);
  jest.spyOn(run.store, 'readWorkflow').mockResolvedValue(ended);
  await run.settle();
  expect([run.status()?.phase, run.gate()?.state]).toEqual([
    'Completed',
    'Bypassed',
  ]);
});

it('writes the answers that a quorum agrees on, and never calls them an approval', async () => {
  const run = await start({
    gate: QUESTIONS,
    connection: { unknownRequester: undefined },
  });
  const answer = (answers: Record<string, string>, by?: string) =>
    run.decide({ selection: { answers } }, by);
  expect(await run.decide()).toBe(400);
  expect(await answer({ go: 'maybe', note: '' })).toBe(400);
  expect(await answer({ go: 'no', note: '{{workflow.name}}' })).toBe(400);
  expect(await answer({ go: 'no', note: '', other: '' })).toBe(400);
  await answer({ go: 'yes', note: '' });
  await answer({ go: 'no', note: '' }, 'linus');
  expect(run.workflow()).toBe(run.submitted);

  await answer({ go: 'no', note: '' });
  expect(run.node()?.outputs?.parameters).toEqual([
    { name: 'go', globalName: 'verdict', value: 'no' },
    { name: 'note', value: '' },
  ]);
  expect(run.workflow().status?.outputs?.parameters).toEqual([
    { name: 'verdict', value: 'no' },
  ]);
  expect(run.gate()).toMatchObject({
    state: 'Answered',
    reason: expect.stringMatching(/^Answered by .*go=no/),
  });
  expect(run.status()?.conditions).toContainEqual(
    expect.objectContaining({ type: 'Approved', status: 'Unknown' }),
  );
});

it('names a rollback that failed', async () => {
  const run = await start({ tasks: ROLLBACK });
  await run.decide(REJECT);
  const end = { phase: 'Failed', finishedAt: '2099-01-01T00:00:00Z' };
  const rollback = {
    id: 'rollback',
    name: `${REF.name}.rollback`,
    displayName: 'rollback',
    type: 'Pod',
    ...end,
  };
  const nodes = { ...run.workflow().status?.nodes, rollback };
  await run.argo({ status: { ...end, nodes } });
  expect(run.status()).toMatchObject({
    state: 'Rejected',
    message: expect.stringMatching(/was rejected.*rollback failed/),
  });
});

it("fills a run's values into the next steps only in the gate's context, and never a secret", async () => {
  const secret = '{{workflow.parameters.password}}';
  const when = `{{workflow.parameters.env}} == ${secret}`;
  const run = await start({
    tasks: [{ name: 'apply', depends: 'approve', when }],
  });
  const parameters = [
    { name: 'env', value: 'prod' },
    { name: 'password', value: 'hunter2' },
  ];
  await run.argo({ spec: { arguments: { parameters } } });
  const gate = await run.call('get', `${run.path}/attempts/1/gates/gate-0`);
  expect(gate.body.context.suspend.next.afterApprove).toEqual([
    { name: 'apply', when: `prod == ${secret}` },
  ]);
  const attempt = await run.call('get', `${run.path}/attempts/1`);
  expect(attempt.text).toContain(when);
});

it('holds approvals and rollbacks under an emergency stop, and lets the run go on', async () => {
  const run = await start({ tasks: ROLLBACK });
  const stop = await run.stopAll();
  expect(await run.decide()).toBe(409);
  expect(await run.decide(REJECT)).toBe(201);
  expect(run.workflow()).toBe(run.submitted);

  await run.call('post', `/emergency-stops/${stop.body.id}/release`);
  await run.settle();
  expect(run.node()?.phase).toBe('Failed');
  await run.stopAll();
  await run.settle();
  expect(run.workflow().spec.shutdown).toBeUndefined();
  await run.argo({ status: { phase: 'Succeeded', finishedAt: LATER } });
  expect(run.status()?.state).toBe('Rejected');
});

it.each([
  [
    'a step would run anyway',
    { tasks: [{ name: 'apply', depends: 'approve || approve.Failed' }] },
  ],
  [
    'Argo could continue while the rollback is held',
    {
      tasks: ROLLBACK,
      gate: { suspend: { duration: '1h' } },
      connection: { timedGates: ['approve'] },
    },
  ],
])(
  'rejects with a stop, also under an emergency stop, if %s',
  async (_name, options) => {
    const run = await start(options);
    await run.stopAll();
    await run.decide(REJECT);
    expect([run.node()?.phase, run.workflow().spec.shutdown]).toEqual([
      'Failed',
      'Stop',
    ]);
  },
);

it.each([
  [
    'Bypassed',
    'resumed outside',
    { node: { phase: 'Succeeded', finishedAt: LATER } },
  ],
  [
    'Bypassed',
    'without a decision',
    { node: { phase: 'Succeeded', finishedAt: '2026-11-23T13:00:00Z' } },
  ],
  [
    'Cancelled',
    'stopped outside',
    { node: { phase: 'Failed' }, spec: { shutdown: 'Stop' } },
  ],
])(
  'records %s, %s, if Argo overtakes an approval',
  async (state, reason, changes) => {
    const run = await start({
      gate: { suspend: { duration: '1h' } },
      connection: { timedGates: ['approve'] },
    });
    await run.vote();
    await run.pass();
    expect(run.gate()?.resolution?.state).toBe('Approved');
    await run.argo(changes);
    expect(run.gate()).toMatchObject({
      state,
      reason: expect.stringContaining(reason),
    });
    expect(run.gate()?.resolution).toBeUndefined();
  },
);

it.each([true, false])(
  'records a rejection that the duration overtakes (sealed: %s)',
  async isSealed => {
    const run = await start({
      gate: { suspend: { duration: '1h' } },
      connection: { timedGates: ['approve'] },
    });
    await run.vote(REJECT);
    if (isSealed) await run.pass();
    await run.argo({
      node: { phase: 'Succeeded', finishedAt: '2026-11-23T13:00:00Z' },
    });
    expect(run.gate()).toMatchObject({
      state: 'Bypassed',
      reason:
        "Argo continued when the step's duration had passed, although user:default/grace had rejected it",
    });
    expect((await run.call('get', '/gates/decided')).body.items).toMatchObject([
      { outcome: 'Rejected', by: ['user:default/grace'], isBypassed: true },
    ]);
  },
);

it.each([true, false])(
  'needs a new decision after a retry (saw the run end: %s)',
  async sawEnd => {
    const run = await start();
    await run.decide();
    if (sawEnd)
      await run.argo({ status: { phase: 'Failed', finishedAt: LATER } });
    const reset = { phase: 'Running', startedAt: LATER, finishedAt: undefined };
    const written: Array<number | undefined> = [];
    run.store.workloads.onChange(({ status }) =>
      written.push(status?.gates?.[0]?.attempt),
    );
    await run.argo({ status: reset, node: reset });
    // The CRD refuses a write that turns the old gate into the new one.
    expect(written.slice(0, written.indexOf(2))).toContain(undefined);
    expect(run.gate()).toMatchObject({ attempt: 2, state: 'Waiting' });
    expect([run.node()?.phase, run.workflow().spec.shutdown]).toEqual([
      'Running',
      undefined,
    ]);
    await run.decide();
    expect(run.node()?.phase).toBe('Succeeded');
  },
);

it('leaves the Workflow alone if its steps change or a seal is lost, and starts over if the record is deleted', async () => {
  const run = await start();
  await run.argo({
    spec: { arguments: { parameters: [{ name: 'stack', value: 'prod' }] } },
  });
  const changed = run.workflow();
  expect(await run.decide()).toBe(409);

  const forged = JSON.parse(JSON.stringify(run.store.workloads.list()[0]));
  forged.status.gates[0].mac = 'lost';
  forged.spec.shutdown = 'Terminate';
  run.store.put(forged);
  await run.clock.advance(30 * DAY_MS);
  await run.settle();
  await run.call('delete', `${run.path}?uid=${forged.metadata.uid}`);
  await until(() => run.store.workloads.list().length > 0);
  await run.settle();
  expect(run.workflow()).toBe(changed);
  expect(await run.decide()).toBe(201);
});

it('keeps the record of a deleted Workflow, and moves it to the archive after a day', async () => {
  const run = await start();
  run.store.remove('Workflow', REF);
  await run.settle();
  await run.clock.advance(DAY_MS);
  await until(() => run.store.workloads.list().length === 0);
  expect((await run.call('get', run.path)).body).toMatchObject({
    archived: true,
    gateHistory: [
      {
        state: 'Cancelled',
        reason: expect.stringContaining('deleted outside Backstage'),
      },
    ],
  });
});

it('records the true result of a run that ended unseen, although no list has it', async () => {
  const run = await start();
  await run.decide();
  const ended = structuredClone(run.workflow());
  Object.assign(ended.status ?? {}, { phase: 'Succeeded', finishedAt: LATER });
  run.store.externalWorkflows.receive(run.store.put(ended), true);
  await run.settle();
  expect(run.status()).toMatchObject({ phase: 'Completed', finishedAt: LATER });
});

it('decides a loop with more gates and decisions than the status can hold @exhaustive', async () => {
  const run = await start({ count: 17, connection: { requiredApprovals: 2 } });
  for (let index = 0; index < 17; index += 1) {
    expect(run.status()?.gates?.length).toBeLessThanOrEqual(8);
    await run.vote({}, 'linus');
    expect(await run.decide()).toBe(201);
  }
  const { body } = await run.call('get', run.path);
  expect(body.gateHistory).toEqual(
    Array(17).fill(expect.objectContaining({ state: 'Approved' })),
  );
  expect(body.conditions).not.toContainEqual(
    expect.objectContaining({ type: 'GateTampered' }),
  );
});

it.each([
  [{}, 'Succeeded', 'Stop'],
  [REJECT, 'Running', 'Terminate'],
])(
  'decides %j in an exit handler, which outlasts argo stop',
  async (decision, phase, shutdown) => {
    const run = await start({ gate: { name: `${REF.name}.deploy.onExit` } });
    await run.argo({ spec: { shutdown: 'Stop' } });
    expect(await run.decide(decision)).toBe(201);
    expect([run.node()?.phase, run.workflow().spec.shutdown]).toEqual([
      phase,
      shutdown,
    ]);
  },
);

it('refuses an approval while the store lists the plan, but does not serve it', async () => {
  const artifacts = { bucket: 'argo', prefix: '' };
  const run = await start({ hasPlan: true, connection: { artifacts } });
  const read = jest
    .spyOn(run.bucket, 'read')
    .mockRejectedValue(new Error('Connection reset'));
  expect(await run.decide()).toBe(503);
  expect(run.workflow()).toBe(run.submitted);

  read.mockRestore();
  await run.decide();
  expect(run.gate()?.state).toBe('Approved');
});

it("names a plan that S3 denies with S3's reason, and takes an approval", async () => {
  const artifacts = { bucket: 'argo', prefix: '' };
  const run = await start({ hasPlan: true, connection: { artifacts } });
  jest
    .spyOn(run.bucket, 'read')
    .mockRejectedValue(
      new ForwardedError('Refused', new AccessDeniedError('No kms:Decrypt')),
    );
  const { body } = await run.call(
    'get',
    `${run.path}/attempts/1/gates/${run.gate()?.nodeId}`,
  );
  expect(body.context.files).toMatchObject([
    { problem: expect.stringMatching(/AccessDenied.*No kms:Decrypt/) },
  ]);
  await run.decide();
  expect(run.gate()?.state).toBe('Approved');
});

describe('a gate that changes while it waits', () => {
  const [GRACE, LINUS] = ['user:default/grace', 'user:default/linus'];

  /** Grace has given the first of two approvals. */
  async function startHalfApproved() {
    const connection = aConnectedNamespace({
      approvers: [GRACE, LINUS],
      requiredApprovals: 2,
      artifacts: { bucket: 'argo', prefix: '' },
    });
    const run = await start({ hasPlan: true, connection });
    await run.decide();
    const view = async () =>
      (await run.call('get', run.path)).body.gateHistory[0];
    return {
      ...run,
      view,
      approve: async (by: string) =>
        run.decide({ evidenceDigest: (await view()).evidenceDigest }, by),
      changePlan: (text = '40 to destroy') =>
        run.bucket.put('argo', 'plan.txt', text),
      configure: (changes: Partial<Connection>) =>
        run.store.connections.set('demo', { ...connection, ...changes }),
      editRecord(changes: object) {
        const workload = JSON.parse(
          JSON.stringify(run.store.workloads.list()[0]),
        );
        Object.assign(workload.status.gates[0], changes);
        run.store.put(workload);
      },
    };
  }

  it('names the file, and needs every approval again', async () => {
    const run = await startHalfApproved();
    const { evidenceDigest, mac } = run.gate() ?? {};
    expect((await run.pass()).requeueAt?.getTime()).toBeLessThanOrEqual(
      run.clock.now().getTime() + 5 * 60_000,
    );
    run.changePlan();
    // Before and after the controller has noticed.
    expect(await run.decide({}, 'linus')).toBe(409);
    expect(await run.decide({}, 'linus')).toBe(409);
    expect(await run.approve('linus')).toBe(201);
    expect(await run.view()).toMatchObject({
      state: 'Waiting',
      given: [LINUS],
      revision: {
        number: 1,
        changes: ['The file plan of the step plan changed.'],
      },
      decisions: [{ by: GRACE, isSuperseded: true }, { by: LINUS }],
    });
    await run.approve('grace');
    expect(run.gate()).toMatchObject({
      state: 'Approved',
      evidenceDigest,
      mac,
    });
    expect((await run.view()).outcome.by).toEqual([LINUS, GRACE]);
  });

  it('lets no removed approver decide, even before the next reconcile', async () => {
    const run = await startHalfApproved();
    run.configure({ approvers: [GRACE, 'user:default/ada'] });
    expect((await run.vote(REJECT, 'linus')).status).toBe(403);
    expect(await run.approve('linus')).toBe(403);
    expect(await run.approve('linus')).toBe(403);
    await run.approve('ada');
    expect(await run.view()).toMatchObject({
      given: ['user:default/ada'],
      revision: {
        changes: [
          `The approvers changed from ${GRACE}, ${LINUS} to user:default/ada, ${GRACE}.`,
        ],
      },
    });
  });

  it.each(['file', 'terms'])(
    'withdraws a sealed approval if the %s changed before the run resumed',
    async what => {
      const run = await startHalfApproved();
      await run.vote({}, 'linus');
      await run.pass();
      const { resolution } = run.gate() ?? {};
      expect(resolution?.state).toBe('Approved');
      if (what === 'file') run.changePlan();
      else run.configure({ requiredApprovals: 3 });
      await run.settle();
      run.editRecord({ resolution });
      await run.settle();
      expect(run.workflow()).toBe(run.submitted);
      expect((await run.view()).given).toEqual([]);
    },
  );

  it.each(['kept', 'dropped', 'replaced'])(
    'revives no approval if a change is undone, and the revision is %s',
    async what => {
      const run = await startHalfApproved();
      const changeAndUndo = async () => {
        for (const requiredApprovals of [3, 2]) {
          run.configure({ requiredApprovals });
          await run.settle();
        }
      };
      await changeAndUndo();
      await run.approve('grace');
      const { revision } = run.gate() ?? {};
      await changeAndUndo();
      if (what !== 'kept') {
        run.editRecord({
          revision: what === 'replaced' ? revision : undefined,
        });
      }
      expect(await run.approve('linus')).toBe(what === 'kept' ? 201 : 409);
      if (what !== 'kept') await run.approve('linus');
      expect(await run.view()).toMatchObject({
        given: [LINUS],
        revision: { number: 4 },
      });
    },
  );

  it('keeps a rejection from before the change', async () => {
    const run = await startHalfApproved();
    await run.vote(REJECT, 'linus');
    run.changePlan();
    run.configure({ approvers: [GRACE] });
    await run.settle();
    expect(run.gate()?.state).toBe('Rejected');
  });

  it('can be rejected from an old page while a file keeps changing', async () => {
    const run = await startHalfApproved();
    for (let count = 1; count <= 8; count += 1) {
      run.changePlan(`Plan ${count}`);
      await run.pass();
    }
    expect(run.gate()?.revision).toMatchObject({
      number: 8,
      changes: [expect.any(String)],
    });
    await run.decide(REJECT);
    expect(run.gate()?.state).toBe('Rejected');
  });

  it('takes neither a reordered list nor an outage of S3 for a change', async () => {
    const run = await startHalfApproved();
    run.configure({ approvers: [LINUS, 'user:default/Grace'] });
    const list = jest
      .spyOn(run.bucket, 'list')
      .mockRejectedValue(new Error('S3 is down'));
    await run.settle();
    list.mockRestore();
    await run.decide({}, 'linus');
    expect(run.gate()?.state).toBe('Approved');
  });
});

it("waits for a rule's approvers, and opens only the gates whose approvals fit", async () => {
  const rule = {
    name: 'production',
    match: { step: ['approve'], parameters: {} },
    approvers: ['group:default/risk'],
    requiredApprovals: 2,
  };
  const run = await start({
    connection: { approvers: ['user:default/ada'], approvalRules: [rule] },
  });
  for (const by of ['ada', 'grace', 'linus']) {
    expect(run.gate()?.state).toBe('Waiting');
    expect(await run.decide({}, by)).toBe(201);
  }
  expect(run.node()?.phase).toBe('Succeeded');

  const loop = await start({
    count: 8,
    connection: { approvalRules: [{ ...rule, requiredApprovals: 10 }] },
  });
  expect(loop.status()?.gates).toHaveLength(2);
});
