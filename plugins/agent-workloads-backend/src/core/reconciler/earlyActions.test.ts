import type {
  GateView,
  Selection,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import { decideGate } from '../api/gates/decideGate';
import { listActionsToRun } from '../domain/gate/dossier';
import { aBackstage } from '../execution/__testUtils__/aBackstage';
import type { InvocationResult } from '../execution/BackstageActions';
import { computeObjectionKey } from '../domain/gate/objections';
import { toGateKey } from '../storage/ActionStore';
import { toApprovalView } from '../../features/requests/toApprovalView';
import { RunFiles } from '../storage/runFiles/RunFiles';
import { toArchivedRun } from '../storage/runFiles/storedRun';
import { DOM, proposing } from '../../testUtils/proposing';
import { KEY, RUN, workloadOf } from '../../testUtils/reconcilerHarness';

const GRACE = 'user:default/grace';
const refund = (id: string, amount: number, more: object = {}) => ({
  id,
  title: `Refund ${id}`,
  use: 'shop:refund',
  independent: true,
  parameters: { amount, id },
  ...more,
});
const ACTIONS = [refund('big', 900), refund('a', 10), refund('b', 20)];
const FILES = DOM.map(id => [id, 'proposal'] as const);
const SECOND = { ...KEY, name: 'competitors-2' };

/** The policy leaves `big` to people, and allows the other actions. */
async function aGate({
  proposal = {},
  mode = 'PolicyThenManual' as 'Manual' | 'PolicyThenManual',
  listed = ['shop:refund'],
} = {}) {
  const withoutPeople = { actions: listed, templates: [] };
  const text = JSON.stringify({ actions: ACTIONS, ...proposal });
  const cluster = await proposing(text, DOM, 1, {
    ...aBackstage().options,
    mode,
    config: { approvals: { withoutPeople } },
  });
  const { store, history, says, settle } = cluster;
  const {
    services,
    actionRunner: runner,
    approverCredentials,
  } = cluster.backend;
  const { execution, objections } = services;
  const { actionStore, registry } = execution;
  const addObjections = jest.spyOn(objections, 'add');
  says.verdict = 'allow';
  says.actions = [{ id: 'big', verdict: 'review', reasons: [] }];
  await settle();

  const ran: string[] = [];
  const answers: Record<
    string,
    () => InvocationResult | Promise<InvocationResult>
  > = {};
  jest
    .spyOn(registry, 'invoke')
    .mockImplementation(async (_use, { id }, { principal }) => {
      ran.push(`${id} by ${Object(principal).userEntityRef ?? 'portal'}`);
      return answers[String(id)]?.() ?? { kind: 'done', output: {} };
    });
  const gate = () => {
    const found = cluster.gate();
    if (!found) throw new Error('there is no gate');
    return found;
  };
  const key = toGateKey(gate());
  const files = async () => {
    const [record] = await history.listAttempts({
      clusterUid: store.clusterUid,
      workloadUid: workloadOf(cluster).metadata.uid,
    });
    if (!record) throw new Error('the archive has no attempt');
    const run = toArchivedRun(record, gate().workflowUid);
    const { signal } = new AbortController();
    const reading = { execution, signal, timeoutMs: 1000 };
    return new RunFiles(cluster.artifacts.store, run, reading);
  };
  const all = { includes: () => true, findRefusal() {}, assertAllowed() {} };
  const person = {
    userEntityRef: GRACE,
    ownershipEntityRefs: [GRACE, 'group:default/risk'],
  };
  const run = async () => {
    while (await runner.reconcileGate(key));
  };
  return {
    ...cluster,
    ran,
    answers,
    run,
    /** The ids of the actions that have got an objection since the last call. */
    takeObjected() {
      const calls = addObjections.mock.calls.splice(0);
      return ACTIONS.filter(action =>
        calls.some(([, found]) => found.has(computeObjectionKey(action))),
      ).map(({ id }) => id);
    },
    dossier: async () => (await files()).loadDossier(gate()),
    states: async () =>
      (await actionStore.getByGate(key))?.items.map(
        ({ action, state }) => `${action.id} ${state}`,
      ),
    items: async () => (await actionStore.getByGate(key))?.items,
    /** The reconciler and the runner take turns. */
    async goOn() {
      for (const turn of [settle, run, settle, run, settle]) await turn();
    },
    async continue() {
      await actionStore.continue(key, GRACE);
      approverCredentials.set(key, {
        user: GRACE,
        credentials: mockCredentials.user(GRACE),
      });
    },
    async approve(selection?: Selection) {
      jest.spyOn(services.callers, 'resolve').mockImplementation(
        jest.fn().mockResolvedValue({
          person,
          readable: all,
          decidable: all,
          artifacts: all,
        }),
      );
      jest
        .spyOn(services, 'getArtifactStore')
        .mockReturnValue(cluster.artifacts.store);
      const { nodeId, evidenceDigest } = gate();
      await decideGate(
        {
          ...services,
          approverCredentials,
          credentials: mockCredentials.user(GRACE),
          signal: new AbortController().signal,
        },
        { ...KEY, cluster: store.name, nodeId },
        { decision: 'approve', evidenceDigest, selection, idempotencyKey: 'k' },
      );
    },
    /** Argo ends the run after a rejection. */
    async fail() {
      const now = store.workflows.get(RUN);
      if (!now) throw new Error('there is no Workflow');
      const end = {
        phase: 'Failed' as const,
        finishedAt: '2026-11-23T12:20:00Z',
      };
      store.put({ ...now, status: { ...now.status, ...end } });
      await settle();
    },
  };
}

it('runs allowed actions while people decide, and only the rest after the approval', async () => {
  const gate = await aGate();
  await gate.goOn();
  expect(await gate.items()).toMatchObject([
    { index: 1, state: 'done', by: 'policy', isEarly: true },
    { index: 2, state: 'done', by: 'policy', isEarly: true },
  ]);
  expect(gate.status()?.message).toContain('waits for 1 approval');
  await gate.approve();
  await gate.run();
  await gate.settle();
  expect(gate.node()?.phase).toBe('Running');
  await gate.goOn();
  expect(gate.ran).toEqual(['a by portal', 'b by portal', `big by ${GRACE}`]);
  expect(gate.node()?.phase).toBe('Succeeded');
});

it('begins nothing before the status has the verdict', async () => {
  const gate = await aGate({
    proposal: { actions: [refund('big', 900), refund('c', 950)] },
  });
  expect(await gate.states()).toEqual(['c queued']);
  gate.says.actions = [{ id: 'c', verdict: 'review', reasons: [] }];
  await gate.pass();
  expect(await gate.states()).toEqual(['c queued']);
  await gate.pass();
  expect(await gate.states()).toEqual(['big queued', 'c queued']);
});

it('holds the steps for early actions, also if people approve no other one', async () => {
  const gate = await aGate();
  await gate.approve({ excluded: ['big'] });
  await gate.settle();
  expect(gate.node()?.phase).toBe('Running');
  await gate.goOn();
  expect(gate.ran).toEqual(['a by portal', 'b by portal']);
  expect(gate.node()?.phase).toBe('Succeeded');
});

it.each([
  [
    'an open question',
    { proposal: { questions: [{ id: 'q', text: 'Why?', type: 'string' }] } },
  ],
  ['the mode Manual', { mode: 'Manual' as const }],
  [
    'actions that may need others',
    {
      proposal: {
        actions: [
          refund('big', 900),
          refund('a', 10, { independent: undefined }),
        ],
      },
    },
  ],
  ['a config that does not list the action', { listed: [] }],
])('runs nothing early with %s', async (_, options) => {
  const gate = await aGate(options);
  await gate.goOn();
  expect([gate.gate()?.state, await gate.states()]).toEqual(['Waiting', []]);
});

it.each([
  ['failed', 'a failed', []],
  ['refused', 'a waiting', [`a by ${GRACE}`]],
] as const)(
  'goes on after an early action that is %s, but the approved ones wait for Continue',
  async (kind, state, again) => {
    const gate = await aGate();
    gate.answers.a = () => ({ kind, message: 'No' });
    await gate.goOn();
    expect(gate.status()?.message).toContain('waits for 1 approval');
    await gate.approve();
    await gate.goOn();
    expect(await gate.states()).toEqual([state, 'b done', 'big waiting']);
    expect(gate.status()?.message).toContain('Continue');
    delete gate.answers.a;
    await gate.continue();
    await gate.goOn();
    expect(gate.ran.slice(2)).toEqual([...again, `big by ${GRACE}`]);
    expect(gate.node()?.phase).toBe('Succeeded');
  },
);

it.each([{ excluded: ['a'] }, { edited: { a: { amount: 5 } } }])(
  'refuses the selection %j',
  async selection => {
    const gate = await aGate();
    await expect(gate.approve(selection)).rejects.toThrow(
      '“Refund a” was auto-approved and has already started',
    );
  },
);

it('gives up only the action that a simultaneous approval changed, and runs it as approved', async () => {
  const gate = await aGate();
  const edited = { a: { amount: 5, id: 'less' } };
  await gate.decide({ selection: JSON.stringify({ edited }) });
  await gate.run();
  expect(await gate.states()).toEqual(['a notDone', 'b done']);
  await gate.settle();
  expect(await gate.items()).toMatchObject([
    { index: 2, state: 'done' },
    { index: 0, state: 'queued', by: GRACE },
    { index: 1, state: 'queued', by: GRACE, action: { input: edited.a } },
  ]);
});

it('starts nothing that the policy denies later, and keeps what has run', async () => {
  const gate = await aGate();
  gate.answers.a = async () => {
    gate.says.actions = ACTIONS.map(({ id }) => ({
      id,
      verdict: id === 'big' ? 'review' : 'deny',
      reasons: [],
    }));
    await gate.settle();
    return { kind: 'done', output: {} };
  };
  await gate.run();
  expect(await gate.states()).toEqual(['a done', 'b notDone']);
  expect(listActionsToRun(await gate.dossier()).map(({ id }) => id)).toEqual([
    'big',
    'a',
  ]);
});

it('starts nothing after a rejection that the reconciler has not seen yet', async () => {
  const gate = await aGate();
  await gate.decide({ decision: 'reject', comment: 'No' });
  await gate.run();
  expect(await gate.states()).toEqual(['a notDone', 'b notDone']);
});

it('starts nothing if the run stops', async () => {
  const gate = await aGate();
  const workload = workloadOf(gate);
  gate.store.put({ ...workload, spec: { ...workload.spec, shutdown: 'Stop' } });
  await gate.run();
  expect(await gate.states()).toEqual(['a notDone', 'b notDone']);
});

/** The decision comes while `a` runs. */
async function endedBy(decision: 'reject' | 'sendBack') {
  const gate = await aGate();
  let meanwhile: unknown;
  gate.answers.a = async () => {
    await gate.decide({ decision, comment: 'No' });
    await gate.settle();
    meanwhile = [gate.node()?.phase, await gate.states()];
    return { kind: 'done', output: {} };
  };
  await gate.goOn();
  return { ...gate, meanwhile };
}

it('ends a rejected gate when the running action has ended, and says that it ran', async () => {
  const gate = await endedBy('reject');
  expect(gate.meanwhile).toEqual(['Running', ['a running', 'b notDone']]);
  await gate.fail();
  expect(gate.gate()?.state).toBe('Rejected');
  expect(gate.condition('ResultDiffers')).toBeUndefined();
  const dossier = await gate.dossier();
  const { resolution: outcome, ...record } = dossier.gate;
  const answer = toApprovalView({
    workload: { phase: 'Failed', conditions: [] } as unknown as WorkloadDetail,
    gate: { ...record, outcome, given: [] } as unknown as GateView,
    dossier,
    proposal: undefined,
    portalUrl: '',
  });
  expect(answer).toMatchObject({
    state: 'Rejected',
    message: expect.stringContaining('had already started 1 action'),
    actions: [],
    early: [{ id: 'a', result: { state: 'done' } }],
  });
});

it('records no objection to early actions that are done, but to one that failed', async () => {
  const gate = await aGate();
  gate.answers.b = () => ({ kind: 'failed', message: 'No' });
  await gate.goOn();
  await gate.decide({ decision: 'reject', comment: 'No' });
  await gate.settle();
  expect(gate.takeObjected()).toEqual(['big', 'b']);
});

it('records no objection to an action that is running, or that an earlier attempt did', async () => {
  const gate = await endedBy('sendBack');
  await gate.fail();
  expect(gate.takeObjected()).toEqual(['big', 'b']);
  gate.write('waiting', FILES, SECOND);
  await gate.settle();
  await gate.decide({ decision: 'reject', comment: 'No' });
  await gate.settle();
  expect(gate.takeObjected()).toEqual(['big', 'b']);
});

it('tells the next attempt what is done, and runs nothing early after Send back', async () => {
  const gate = await endedBy('sendBack');
  await gate.fail();
  const file = (name: string) =>
    JSON.parse(gate.store.files.get(`competitors-2-${name}`) ?? '');
  expect(file('results').done).toEqual([{ id: 'a', ok: true, attempt: 1 }]);
  expect(file('previous').portal).toEqual([
    { id: 'a', state: 'done' },
    { id: 'b', state: 'notDone' },
  ]);
  gate.write('waiting', FILES, SECOND);
  await gate.settle();
  expect(gate.gate()).toMatchObject({ attempt: 2, doneBefore: '-1-' });
  expect((await gate.ports.execution?.actionStore.poll())?.gates).toEqual([]);
});
