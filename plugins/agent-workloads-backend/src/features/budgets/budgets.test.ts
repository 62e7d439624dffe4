import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  ANNOTATIONS,
  type DecisionRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import { parse } from 'yaml';
import { hasErrorName } from '../../core/runtime/hasErrorName';
import { toKubeTimestamp } from '../../core/domain/time';
import { reconcile } from '../../core/reconciler/reconcile';
import { startApi } from '../../core/wiring/__testUtils__/startApi';
import { aTemplate, aWorkload, FakeClock } from '../../testUtils';
import { advanceWorkflow } from '../../testUtils/advanceWorkflow';
import { SETTINGS } from '../../testUtils/reconcilerHarness';
import { until } from '../../testUtils/until';
import { CHECK_INTERVAL_MS } from './createBudgetController';
import { UsageStore } from '../../core/storage/usage/UsageStore';
import { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { initBudgets } from './feature';
import { openTestDatabase } from '../../testUtils/openTestDatabase';

const DAY_MS = 86_400_000;
const PIPELINE = aTemplate().metadata.name;
const APPROVALS = parse(
  readFileSync(
    join(__dirname, '../../../../../examples/approvals/pipeline.yaml'),
    'utf8',
  ),
);
let stop = async () => {};
afterEach(() => stop());

/** The API, the reconciler and a simulated Argo, on 10 November in Tokyo. The pipeline may spend $100 a month. */
async function start({
  owner = 'group:default/risk',
  hasApprovals = true,
} = {}) {
  const db = openTestDatabase();
  const clock = new FakeClock('2026-11-10T00:00:00Z');
  const settings = {
    ...SETTINGS,
    timeZone: 'Asia/Tokyo',
    unknownRequester: 'refuse' as const,
    defaultApprovers: ['user:default/linus'],
  };
  const api = await startApi({ clock, db, settings });
  stop = api.stop;
  const { store } = api;
  // The tests start the budgets' controller alone.
  const extensions = new ExtensionRegistry();
  initBudgets(api.services, extensions);
  const ports = {
    ...api.ports,
    settings: { ...settings, unknownRequester: 'allow' as const },
  };
  const setBudget = (budget: object) => {
    const { metadata } = aTemplate();
    const { [ANNOTATIONS.owner]: _, ...others } = metadata.annotations ?? {};
    const annotations = {
      ...others,
      [ANNOTATIONS.budget]: JSON.stringify(budget),
      ...(owner && { [ANNOTATIONS.owner]: owner }),
    };
    store.put({ ...aTemplate(), metadata: { ...metadata, annotations } });
  };
  const addApprovals = (annotations = {}) => {
    const metadata = {
      ...APPROVALS.metadata,
      namespace: 'demo',
      uid: 'approvals',
    };
    Object.assign(metadata, {
      annotations: { ...metadata.annotations, ...annotations },
    });
    store.put({ ...aTemplate(), metadata, spec: APPROVALS.spec });
  };
  setBudget({ monthUsd: 100 });
  if (hasApprovals) addApprovals();

  const listRequests = () =>
    store.workloads
      .list()
      .filter(({ metadata }) => metadata.name.startsWith('approval-'));
  const reconcileRun = (name: string) =>
    reconcile(
      ports,
      { namespace: 'demo', name },
      new AbortController().signal,
    ).catch(error => {
      if (!hasErrorName(error, 'ConflictError')) throw error;
    });
  async function advanceRequests() {
    for (let turn = 0; turn < 6; turn += 1) {
      for (const { metadata } of listRequests())
        await reconcileRun(metadata.name);
      for (const workflow of store.workflows.list())
        if (workflow.metadata.name.startsWith('approval-'))
          store.put(
            advanceWorkflow(workflow, {
              tasks: [{ name: 'gate', gate: true }],
              spec: APPROVALS.spec,
              ends: {},
              now: toKubeTimestamp(clock.now()),
              proposalKey: () => '',
            }),
          );
    }
  }
  /** One round of newly started leaders. Only the runs that they wake are reconciled. */
  async function check(replicas = 1) {
    await advanceRequests();
    const woken: string[] = [];
    const controllers = Array.from({ length: replicas }, () =>
      extensions.clusterControllers.at(-1)?.(store, ref =>
        woken.push(ref?.name ?? ''),
      ),
    );
    const countTimers = () =>
      clock.pending().filter(ms => ms === CHECK_INTERVAL_MS).length;
    const before = countTimers();
    controllers.forEach(controller => controller?.start());
    await until(() => countTimers() === before + replicas);
    for (const controller of controllers) await controller?.stop();
    for (const name of woken) await reconcileRun(name);
    await advanceRequests();
  }
  let steps = 0;
  return {
    ...api,
    setBudget,
    addApprovals,
    listRequests,
    check,
    async spend(costUsd: number, { pipeline = PIPELINE, problem = '' } = {}) {
      steps += 1;
      await new UsageStore(db).save(
        {
          workloadUid: 'past',
          workloadName: 'past',
          attempt: 1,
          nodeId: `${steps}`,
          step: 'agent',
          hasFailed: false,
          state: 'final',
          scope: {
            cluster: 'embedded',
            namespace: 'demo',
            pipeline,
            owner: '',
            requester: '',
            day: '2026-11-01',
          },
          usage: {
            calls: 1,
            inputTokens: 1,
            outputTokens: 1,
            costUsd,
            ...(problem && { problem }),
          },
        },
        clock.now(),
      );
    },
    async launch(name: string) {
      store.put(aWorkload({ metadata: { name, uid: name } }));
      for (let turn = 0; turn < 3; turn += 1) await reconcileRun(name);
    },
    hasStarted: (name: string) =>
      store.workflows.get({ namespace: 'demo', name: `${name}-1` }) !==
      undefined,
    getHold: (name: string) =>
      store.workloads
        .get({ namespace: 'demo', name })
        ?.status?.conditions?.find(({ reason }) => reason === 'BudgetUsedUp')
        ?.message,
    /** Returns the HTTP status. */
    async decide(by: string, body: Partial<DecisionRequest> = {}) {
      const open = listRequests().find(
        ({ status }) => status?.phase === 'Suspended',
      );
      const { nodeId, evidenceDigest } = open?.status?.gates?.[0] ?? {};
      const response = await request(api.server)
        .post(
          `/api/agent-workloads/workloads/embedded/demo/${open?.metadata.name}/gates/${nodeId}/decisions`,
        )
        .set('Authorization', mockCredentials.user.header(`user:default/${by}`))
        .set('Idempotency-Key', `decision-${by}`)
        .send({
          decision: 'approve',
          evidenceDigest,
          comment: 'Seen',
          ...body,
        });
      await check();
      return response.status;
    },
  };
}

async function startUsedUp(options?: Parameters<typeof start>[0]) {
  const portal = await start(options);
  await portal.spend(100);
  await portal.launch('run');
  await portal.check();
  expect(portal.hasStarted('run')).toBe(false);
  return portal;
}

it('warns the owner once at 80%, says that costs are missing, and lets runs start', async () => {
  const { spend, check, notifications, launch, hasStarted, listRequests } =
    await start();
  await spend(79.99);
  await check();
  expect(notifications.send).not.toHaveBeenCalled();
  await spend(0.01, { problem: 'A step was killed' });
  await check();
  await spend(10);
  await check();
  expect(notifications.send.mock.calls).toMatchObject([
    [
      {
        recipients: { entityRef: ['group:default/risk'] },
        payload: {
          description: expect.stringContaining(
            'at least $80.00 of $100.00 this month (some costs are unknown)',
          ),
        },
      },
    ],
  ]);
  await launch('run');
  expect([hasStarted('run'), listRequests()]).toEqual([true, []]);
});

it('asks once, across replicas and restarts, and adds the amount that the owner approves', async () => {
  const { spend, launch, check, listRequests, getHold, decide, hasStarted } =
    await start();
  await spend(104);
  await launch('a');
  await launch('b');
  await check(3);
  await check(3);
  expect(listRequests()).toHaveLength(1);
  expect(getHold('b')).toMatch(
    new RegExp(
      `\\$104.00 of \\$100.00.* https://portal.example/.*/${
        listRequests()[0]?.metadata.name
      }/gate`,
    ),
  );
  expect(await decide('ada')).toBe(403);
  expect(hasStarted('a')).toBe(false);
  expect(
    await decide('grace', {
      selection: { edited: { raise: { amount: 10, currency: 'USD' } } },
    }),
  ).toBe(201);
  expect([hasStarted('a'), hasStarted('b')]).toEqual([true, false]);

  await spend(6);
  await launch('c');
  await check();
  expect(getHold('c')).toContain('$110.00 of $110.00');
  expect(listRequests()).toHaveLength(2);
});

it.each([
  [{ monthUsd: 101 }, 1],
  [{ monthUsd: 107, runUsd: 2 }, 3],
  [{ monthUsd: 9000 }, 5],
])(
  'says how many runs wait, and with %j starts %i at a time',
  async (budget, slots) => {
    const {
      spend,
      launch,
      check,
      setBudget,
      hasStarted,
      getHold,
      store,
      services,
    } = await start();
    const names = [...'abcdefg'];
    await spend(100);
    for (const name of names) await launch(name);
    await check();
    const [row] = await services.db('budget_months');
    expect(JSON.parse(row.record).request.body.description).toContain(
      '7 runs are waiting',
    );
    setBudget(budget);
    await check();
    await launch('a');
    await check();
    expect(names.filter(hasStarted)).toEqual(names.slice(0, slots));
    expect(getHold('g')).toContain('a few at a time');
    const first = store.workloads.get({ namespace: 'demo', name: 'a' });
    if (first)
      store.put({ ...first, status: { ...first.status, phase: 'Suspended' } });
    await check();
    expect(names.filter(hasStarted)).toEqual(names.slice(0, slots + 1));
  },
);

it('warns again at 80% of a raised budget', async () => {
  const { spend, check, setBudget, notifications } = await start();
  await spend(90);
  await check();
  setBudget({ monthUsd: 200 });
  await check();
  await spend(70);
  await check();
  expect(
    notifications.send.mock.calls.map(([{ payload }]) => payload.description),
  ).toEqual([
    expect.stringContaining('$90.00 of $100.00'),
    expect.stringContaining('$160.00 of $200.00'),
  ]);
});

it("doesn't let a pipeline's name become a link in the warning", async () => {
  const { store, spend, check, notifications } = await start();
  const name = 'shop.example';
  const annotations = {
    [ANNOTATIONS.budget]: '{"monthUsd":100}',
    [ANNOTATIONS.owner]: 'group:default/risk',
  };
  store.put(aTemplate({ metadata: { name, uid: name, annotations } }));
  await spend(90, { pipeline: name });
  await check();
  expect(notifications.send.mock.calls).toMatchObject([
    [
      {
        payload: {
          title: 'shop\u2060.example in demo has used 90% of its budget',
        },
      },
    ],
  ]);
});

it('ignores an approval that was written into the status', async () => {
  const { store, listRequests, check, hasStarted } = await startUsedUp();
  for (const workload of listRequests()) {
    const resolution = {
      state: 'Approved',
      by: ['user:default/grace'],
      at: '2026-11-10T00:00:00Z',
      mac: 'forged',
    };
    const gates = workload.status?.gates?.map(gate => ({
      ...gate,
      state: 'Approved',
      resolution,
    }));
    store.put(
      JSON.parse(
        JSON.stringify({ ...workload, status: { ...workload.status, gates } }),
      ),
    );
  }
  await check();
  expect(hasStarted('run')).toBe(false);
});

it.each([
  ['a single user', 'user:default/ada', 'ada'],
  ['a short ref', 'risk', 'grace'],
  ['missing, so that the default approvers decide', '', 'linus'],
])('can be raised if the owner is %s', async (_, owner, approver) => {
  const { decide, hasStarted } = await startUsedUp({ owner });
  expect([await decide(approver), hasStarted('run')]).toEqual([201, true]);
});

it('asks again a week after a rejection, and a day after the deadline', async () => {
  const { decide, getHold, clock, check, listRequests } = await startUsedUp();
  const countAfter = async (days: number) => {
    await clock.advance(days * DAY_MS);
    await check();
    return listRequests().length;
  };
  await decide('grace', { decision: 'reject' });
  expect(getHold('run')).toContain('The next one goes out on 2026-11-17');
  expect([await countAfter(6), await countAfter(1)]).toEqual([1, 2]);
  expect([await countAfter(4), await countAfter(1)]).toEqual([2, 3]);
});

it('does not ask again while no run waits', async () => {
  const { spend, check, decide, clock, listRequests } = await start();
  await spend(100);
  await check();
  await decide('grace', { decision: 'reject' });
  await clock.advance(8 * DAY_MS);
  await check();
  expect(listRequests()).toHaveLength(1);
});

it.each([{ monthUsd: 200 }, {}])(
  'starts the runs and withdraws the request when the budget becomes %j',
  async budget => {
    const { setBudget, check, hasStarted, listRequests } = await startUsedUp();
    setBudget(budget);
    await check();
    expect(hasStarted('run')).toBe(true);
    expect(listRequests().map(({ status }) => status?.phase)).toEqual([
      'Failed',
    ]);
  },
);

it('starts the runs when the month ends in the configured time zone', async () => {
  const { clock, check, hasStarted } = await startUsedUp();
  await clock.advance(
    Date.parse('2026-11-30T14:59:00Z') - clock.now().getTime(),
  );
  await check();
  expect(hasStarted('run')).toBe(false);
  await clock.advance(60_000);
  await check();
  expect(hasStarted('run')).toBe(true);
});

it('says how to get the approvals pipeline, and no budget holds the request there', async () => {
  const { getHold, addApprovals, spend, check, listRequests } =
    await startUsedUp({ hasApprovals: false });
  expect(getHold('run')).toContain(
    '--print examples/approvals/pipeline.yaml | kubectl apply -n demo -f -',
  );
  addApprovals({
    [ANNOTATIONS.budget]: '{"monthUsd":1}',
    [ANNOTATIONS.owner]: 'risk',
  });
  await spend(1, { pipeline: 'approvals' });
  await check();
  expect(listRequests().map(({ status }) => status?.phase)).toEqual([
    'Suspended',
    'Suspended',
  ]);
});
