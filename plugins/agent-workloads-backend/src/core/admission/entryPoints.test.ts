import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mockCredentials } from '@backstage/backend-test-utils';
import { parse } from 'yaml';
import request from 'supertest';
import type { JsonObject } from '@backstage/types';
import {
  type ProposedAction,
  type DecisionRequest,
  ANNOTATIONS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aTemplate, aWorkload, anEnvironment } from '../../testUtils';
import { startPipeline } from '../wiring/__testUtils__/startPipeline';
import { openTestDatabase } from '../../testUtils/openTestDatabase';
import {
  PROPOSE,
  REVIEW,
  REFUNDS,
} from '../../features/emergencyStop/__testUtils__/startStops';
import { reconcileSchedule } from '../../features/schedules/reconcileSchedule';
import { computeSpecDigest } from '../domain/workload/spec';
import { StopRegistry } from '../kube/StopRegistry';

const ADA = 'user:default/ada';
const DEMO = { cluster: 'embedded', namespace: 'demo' };
const LAUNCH = {
  ...DEMO,
  pipeline: { name: aTemplate().metadata.name },
  objective: 'Compare the prices',
  targetUrls: ['https://shop.example'],
};
const REQUEST = {
  ...DEMO,
  title: 'Old logs',
  actions: [{ id: '1', title: 'Delete the old logs' }],
};
const APPROVALS = parse(
  readFileSync(
    join(__dirname, '../../../../../examples/approvals/pipeline.yaml'),
    'utf8',
  ),
);

async function start() {
  const portal = await startPipeline(openTestDatabase());
  const { store, server, actionsRegistry } = portal.api;
  store.put(
    aTemplate({
      metadata: { ...APPROVALS.metadata, namespace: 'demo', uid: 'approvals' },
      spec: APPROVALS.spec,
    }),
  );
  return {
    ...portal,
    store,
    post: (path: string, body?: object) =>
      request(server)
        .post(`/api/agent-workloads${path}`)
        .set('Authorization', mockCredentials.user.header(ADA))
        .set('Idempotency-Key', 'the-same-key')
        .send(body),
    action: (name: string, input: JsonObject) =>
      actionsRegistry
        .invoke({
          id: `test:${name}`,
          input: { ...input, idempotencyKey: 'the-same-key' },
          credentials: mockCredentials.user(ADA),
        })
        .catch(() => {}),
    /** A run that waits at its gate. */
    async waiting(actions: ProposedAction[] = [], approval = {}) {
      const run = portal.launch([PROPOSE, REVIEW], actions, approval);
      await portal.settle();
      return run;
    },
    async schedule() {
      const timing = { schedule: '11 12 * * *' };
      await this.post('/schedules', {
        launch: { ...LAUNCH, name: 'daily' },
        timing,
      }).expect(201);
    },
    /** Says whether the cluster has a workload afterwards. */
    creates: (act: () => PromiseLike<unknown>) => async () => {
      await act();
      return store.workloads.list().length > 0;
    },
  };
}

/** Gets as far as it can without the entry point. The result tries that, and says whether it had its effect. */
type EntryPoint = (
  portal: Awaited<ReturnType<typeof start>>,
) => Promise<() => Promise<boolean>>;

const decides =
  (decision: DecisionRequest['decision']): EntryPoint =>
  async portal => {
    const run = await portal.waiting([], { requiredApprovals: 2 });
    if (decision === 'withdraw') await run.decide('review');
    return async () => {
      await run.decide('review', { decision, comment: 'Because' });
      return run.gate('review')?.decisions?.at(-1)?.decision === decision;
    };
  };

/** Reconciles until the condition holds, and no further. */
async function reconcileUntil(
  portal: Parameters<EntryPoint>[0],
  holds: () => unknown,
): Promise<void> {
  for (let turn = 0; turn < 10 && !(await holds()); turn += 1)
    await portal.reconcileAll();
  expect(await holds()).toBeTruthy();
}

const BEGINS_WORK: Record<string, EntryPoint> = {
  'a launch': async ({ creates, post }) =>
    creates(() => post('/workloads', LAUNCH)),
  'a launch by an MCP client': async ({ creates, action }) =>
    creates(() =>
      action('launch-workload', { ...LAUNCH, pipeline: LAUNCH.pipeline.name }),
    ),
  'a request': async ({ creates, post }) =>
    creates(() => post('/approvals', REQUEST)),
  'the dry run of a request':
    async ({ post }) =>
    async () =>
      (await post('/approvals?dryRun=true', REQUEST)).ok,
  'a request by an MCP client': async ({ creates, action }) =>
    creates(() => action('request-approval', REQUEST)),
  'a scheduled time': async portal => {
    await portal.schedule();
    const { services, clock } = portal.api;
    await clock.advance(60_000);
    return portal.creates(() =>
      reconcileSchedule(
        { ...services, store: portal.store },
        { namespace: 'demo', name: 'daily' },
      ),
    );
  },
  'Run now of a schedule': async portal => {
    await portal.schedule();
    return portal.creates(() =>
      portal.post('/schedules/embedded/demo/daily/runs', { generation: 1 }),
    );
  },
  'a batch': async ({ api, store, creates, post }) => {
    const annotations = {
      [ANNOTATIONS.targetParameter]: 'component',
      [ANNOTATIONS.userParameters]: 'component',
    };
    store.put(
      aTemplate({
        metadata: { annotations },
        spec: { arguments: { parameters: [{ name: 'component' }] } },
      }),
    );
    store.put(
      anEnvironment({ allowed_repositories: 'https://git.example.com/acme' }),
    );
    const entityRef = 'component:default/shop';
    jest.spyOn(api.services.targets, 'resolve').mockResolvedValue({
      entityRef,
      owner: 'group:default/risk',
      repository: 'https://git.example.com/acme/shop',
      treePath: 'main',
    });
    const launch = { ...LAUNCH, targetUrls: undefined };
    return creates(() => post('/batches', { launch, targets: [entityRef] }));
  },
  'kubectl apply': async portal => async () => {
    await portal.waiting();
    return portal.store.workflows.list().length > 0;
  },
  'Run again': async portal => {
    const run = await portal.waiting();
    await run.decide('review', { decision: 'reject', comment: 'No' });
    await portal.settle();
    const { spec } = portal.store.workloads.list()[0] ?? aWorkload();
    return async () => {
      await portal.post(`/workloads/embedded/demo/${run.name}/run-again`, {
        attempt: 1,
        specDigest: computeSpecDigest(spec),
      });
      return run.status()?.runRequests !== undefined;
    };
  },
  Approve: decides('approve'),
  'Send back': decides('sendBack'),
  'the outcome of earlier votes': async portal => {
    const run = await portal.waiting();
    await run.decide('review');
    return async () => {
      await portal.reconcileAll();
      return run.gate('review')?.resolution !== undefined;
    };
  },
  'an auto-approval': async portal => {
    const run = await portal.waiting();
    portal.policy.verdict = 'allow';
    return async () => {
      await portal.reconcileAll();
      return run.gate('review')?.resolution !== undefined;
    };
  },
  'an early action': async portal => {
    const run = await portal.waiting(REFUNDS);
    portal.policy.verdict = 'allow';
    portal.policy.actions = [
      { id: 'refund-100', verdict: 'review', reasons: [] },
    ];
    await portal.reconcileAll();
    expect(run.gate('review')?.state).toBe('Waiting');
    return async () => {
      await portal.reconcileAll();
      return (await portal.ports.execution.actionStore.poll()).gates.length > 0;
    };
  },
  'resuming an approved run': async portal => {
    const run = await portal.waiting();
    await run.decide('review');
    await reconcileUntil(portal, () => run.gate('review')?.resolution);
    return async () => {
      await portal.reconcileAll();
      return JSON.stringify(portal.store.workflows.list()).includes(
        'Approved by',
      );
    };
  },
  'a queued action': async portal => {
    const run = await portal.waiting(REFUNDS);
    await run.decide('review');
    const { actionStore } = portal.ports.execution;
    await reconcileUntil(
      portal,
      async () => (await actionStore.poll()).gates.length,
    );
    return async () => {
      await portal.runActions();
      return portal.invoke.mock.calls.length > 0;
    };
  },
  Continue: async portal => {
    const run = await portal.waiting(REFUNDS);
    portal.invoke.mockResolvedValueOnce({ kind: 'failed', message: 'No' });
    await run.decide('review');
    await portal.settle();
    return async () => (await run.continue('review')) === 200;
  },
};

const ENDS_WORK: Record<string, EntryPoint> = {
  Reject: async portal => {
    const run = await portal.waiting();
    return async () => {
      await run.decide('review', { decision: 'reject', comment: 'No' });
      await portal.settle();
      return run.status()?.state === 'Rejected';
    };
  },
  'withdrawing a vote': decides('withdraw'),
  Stop: async portal => {
    const run = await portal.waiting();
    return async () => {
      await run.stop();
      return portal.store.workflows.list()[0]?.spec.shutdown !== undefined;
    };
  },
  Delete: async portal => {
    const run = await portal.waiting();
    return async () => (await run.delete()) === 200;
  },
};

/** Another replica stores the stop, so no cache of this one has it. */
async function hasEffect(
  entryPoint: EntryPoint,
  stops: 'none' | 'in force' | 'unreadable',
): Promise<boolean> {
  const portal = await start();
  try {
    const act = await entryPoint(portal);
    const { services, clock } = portal.api;
    const at = clock.now().toISOString();
    await services.stops.refresh();
    if (stops === 'in force')
      await new StopRegistry(services).save({
        id: 'a',
        scope: {},
        reason: 'Runaway',
        by: ADA,
        at,
      });
    if (stops === 'unreadable')
      for (const { stopNote } of services.clusterClients)
        stopNote.read = () => Promise.reject(new Error('no answer'));
    return await act().catch(error => {
      // The queues retry these.
      if (stops === 'unreadable' && /no answer/.test(error.message))
        return false;
      throw error;
    });
  } finally {
    await portal.api.stop();
  }
}

it.each(Object.entries(BEGINS_WORK))(
  '%s works only if it is certain that no stop is in force',
  async (_, entryPoint) => {
    expect([
      await hasEffect(entryPoint, 'none'),
      await hasEffect(entryPoint, 'in force'),
      await hasEffect(entryPoint, 'unreadable'),
    ]).toEqual([true, false, false]);
  },
);

it.each(Object.entries(ENDS_WORK))('%s always works', async (_, entryPoint) => {
  expect([
    await hasEffect(entryPoint, 'in force'),
    await hasEffect(entryPoint, 'unreadable'),
  ]).toEqual([true, true]);
});
