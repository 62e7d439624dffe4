import { computeDigest } from '../domain/digest';
import {
  OUTCOME_LOST_MESSAGE,
  REQUEST_LOST_MESSAGE,
  TASK_RESTORED_MESSAGE,
} from '../domain/gate/restore/lostActions';
import type { Workflow } from '../domain/argo/types';
import { readDatabaseMetrics } from './metrics/readDatabaseMetrics';
import { lose } from '../storage/restore/__testUtils__/restorableDatabase';
import {
  PROPOSAL_FILES,
  restorableGate,
} from '../storage/restore/__testUtils__/restorableGate';
import { aTemplate } from '../../testUtils';
import { HmacSealer } from '../config/integrity/HmacSealer';
import {
  aCluster,
  KEY,
  launched,
  RUN,
  runAgain,
  waitingCluster,
} from '../../testUtils/reconcilerHarness';
import { RequestStore } from '../storage/RequestStore';
import { anArchive } from '../../testUtils/openTestDatabase';
import { aDatabase } from '../execution/__testUtils__/aBackstage';
import { createMigratedDatabases } from '../storage/__testUtils__/createMigratedDatabases';

/** docs/how-to/back-up-and-restore.md promises these. */
describe('a portal that lost', () => {
  it('its database goes on with waiting runs, and archives them again', async () => {
    const cluster = await waitingCluster();
    const history = anArchive();
    cluster.ports.history = history;
    await cluster.decide();
    await cluster.settle();
    cluster.argo('succeeded');
    await cluster.settle();
    expect((await history.list({ limit: 9 })).items).toMatchObject([
      { phase: 'Completed', status: { gates: [{ state: 'Approved' }] } },
    ]);
  });

  it('its key lets nobody approve, until it has the key again', async () => {
    const cluster = await waitingCluster();
    const { sealer } = cluster.ports;
    cluster.ports.sealer = new HmacSealer(
      'a new key, and long enough to be one',
    );
    await cluster.decide();
    await cluster.settle();
    expect(cluster.status()).toMatchObject({
      phase: 'Suspended',
      message: expect.stringContaining('seal'),
    });
    cluster.ports.sealer = sealer;
    await cluster.settle();
    expect(cluster.gate()).toMatchObject({ state: 'Approved' });
  });
});

const refund = (id: string, more: object = {}) => ({
  id,
  title: id,
  use: 'shop:refund',
  ...more,
  parameters: { id, amount: 90, currency: 'EUR' },
});
const UNKNOWN = ['a perhapsDone', 'b perhapsDone'];
const DAY_MS = 24 * 60 * 60_000;

const databases = createMigratedDatabases();
describe.each([
  ['SQLITE_3', ''],
  ['POSTGRES_18', ' @exhaustive'],
] as const)('on %p%s', (database, _tag) => {
  const aGate = async (actions: object[] = [refund('a'), refund('b')]) =>
    restorableGate(await databases.init(database), actions);
  type Gate = Awaited<ReturnType<typeof aGate>>;
  const metricsOf = async ({ db, store, now }: Gate, laterMs = 0) => {
    const at = new Date(now().getTime() + laterMs);
    return (await readDatabaseMetrics(db, [{ store }], at))[0];
  };

  describe.each([
    ['loss', 'any time'],
    ['restore', 'before the approval'],
    ['restore', 'after the approval'],
  ])('a %s of the database (copy: %s)', (disaster, copied) => {
    /** Both actions ran, and the reconciler has not seen that yet. */
    async function afterActions() {
      const gate = await aGate();
      let strike = await gate.prepare(disaster);
      await gate.decide();
      await gate.settle();
      if (copied === 'after the approval')
        strike = await gate.prepare(disaster);
      await gate.continue();
      expect(gate.ran).toEqual(['a', 'b']);
      return { gate, strike };
    }

    it('runs nothing twice, and ends the gate', async () => {
      const { gate, strike } = await afterActions();
      await strike();
      await gate.continue();
      await gate.finish();
      expect([gate.ran, await gate.states()]).toEqual([['a', 'b'], UNKNOWN]);
      expect(gate.node()?.phase).toBe('Succeeded');
      const { actionRecords } = await gate.files().loadDossier(gate.gate());
      expect(actionRecords?.[0]?.message).toBe(OUTCOME_LOST_MESSAGE);
      expect([
        await metricsOf(gate),
        await metricsOf(gate, DAY_MS),
      ]).toMatchObject([
        { unknownActions: 2, restores: 1 },
        { unknownActions: 0, restores: 0 },
      ]);
    });

    it('reports an ended run as unknown, and Run again does not repeat it', async () => {
      const { gate, strike } = await afterActions();
      await gate.settle();
      gate.write('succeeded', PROPOSAL_FILES);
      await gate.settle();
      await strike();
      expect(await gate.states()).toEqual(UNKNOWN);
      // The gate's page shows results only for actions that have a description.
      expect(
        (await gate.files().loadDossier(gate.gate())).descriptors,
      ).toBeDefined();
      expect(await gate.files().readResults([gate.gate()])).toMatchObject([
        { perhapsDone: ['a', 'b'] },
      ]);
      await runAgain(gate);
      await gate.settle();
      gate.write('waiting', PROPOSAL_FILES, { ...KEY, name: 'competitors-2' });
      await gate.settle();
      // Only a copy from after the approval knows which actions attempt 1 had.
      const doneBefore = copied === 'after the approval' ? 'ii' : 'zz';
      expect(gate.gate()).toMatchObject({ attempt: 2, doneBefore });
    });
  });

  describe.each(['loss', 'restore'])('a %s of the database', disaster => {
    it('does not repeat an early action, and runs the undecided one once', async () => {
      const gate = await aGate([
        refund('a', { independent: true }),
        refund('b'),
      ]);
      const strike = await gate.prepare(disaster);
      gate.says.actions = [{ id: 'a', verdict: 'allow', reasons: [] }];
      await gate.finish();
      expect(gate.ran).toEqual(['a']);
      await strike();
      gate.says.actions = [];
      await gate.settle();
      await gate.decide();
      await gate.finish();
      expect(gate.ran).toEqual(['a', 'b']);
      expect(await gate.states()).toEqual(['a perhapsDone', 'b done']);
    });

    it('lets team rules pass nothing more that day', async () => {
      const gate = await aGate([refund('a')]);
      const strike = await gate.prepare(disaster);
      const { autoApprovals, policy } = gate.ports;
      await autoApprovals.record(
        {
          cluster: 'embedded',
          clusterUid: 'cluster-uid-1',
          day: '2026-11-23',

          namespace: 'demo',
          pipeline: 'other',
          workflowUid: 'other',
          nodeId: 'gate',
        },
        {
          autoApprovals: [{ index: 0, rule: 'all' }],
          link: { workload: 'other', attempt: 1, nodeId: 'gate', at: '' },
        },
      );
      await strike();
      jest.spyOn(policy, 'evaluate').mockResolvedValue({
        verdict: 'review',
        reasons: [{ code: 'unsure', message: 'Unsure.' }],
        teamsMayOverrule: { reasons: ['unsure'], amountPerDay: { EUR: 100 } },
      });
      const origin = { people: [], since: '2026-11-01T00:00:00Z' };
      gate.ports.pipelinePolicies = {
        evaluate: async () => ({
          verdict: 'allow',
          reasons: [],
          rules: [{ name: 'all', actions: ['a'], origin }],
        }),
      };
      await gate.settle();
      expect(gate.gate().state).toBe('Waiting');
      expect(gate.gate().policy?.reasons).toContainEqual({
        code: 'team-restored',
        message: expect.stringContaining('lost or restored today'),
      });
      await gate
        .db('restore_markers')
        .update({ restored_at: '2026-11-22T23:59:00Z' });
      await gate.settle();
      expect(gate.gate().resolution?.by).toEqual(['policy']);
    });
  });

  it.each([
    ['done', 'done'],
    ['failed', 'perhapsDone'],
  ] as const)(
    'flags a task that ran at the backup and ends as %s',
    async (state, shown) => {
      const gate = await aGate([aDatabase({ name: 'orders' })]);
      const { registry } = gate.ports.execution;
      jest
        .spyOn(registry, 'invoke')
        .mockResolvedValue({ kind: 'done', output: { taskId: 'task' } });
      const task = jest
        .spyOn(registry.templates, 'getTaskResult')
        .mockResolvedValue(undefined);
      await gate.decide();
      await gate.settle();
      await gate.continue();
      const strike = await gate.prepare('restore');
      await gate.ports.execution.restores.record(
        gate.store.name,
        async () => true,
      );
      await strike();
      task.mockResolvedValue({ state });
      await gate.run();
      const { actionRecords } = await gate.files().loadDossier(gate.gate());
      expect(actionRecords).toMatchObject([
        { state: shown, task: 'task', message: TASK_RESTORED_MESSAGE },
      ]);
    },
  );

  it('ends an approved gate after a loss, even if Backstage no longer has its action', async () => {
    const gate = await aGate();
    await gate.decide();
    await gate.settle();
    await lose(gate.db);
    const { actions } = await gate.offered.list();
    gate.offered.list.mockResolvedValue({ actions: actions.slice(0, 2) });
    await gate.finish();
    expect([gate.node()?.phase, await gate.states()]).toEqual([
      'Succeeded',
      UNKNOWN,
    ]);
  });

  it.each(['GET', 'PUT'])(
    'starts nothing while %s of the marker fails, and says why',
    async failing => {
      const gate = await aGate();
      await gate.decide();
      await gate.settle();
      await gate.continue({ run: false });
      gate.api.before = method =>
        method === failing && Promise.reject(new Error('down'));
      for (let tries = 0; tries < 2; tries += 1)
        await expect(gate.run()).rejects.toThrow('the Lease');
      await gate.advance(60_000);
      await gate.run();
      await gate.settle();
      expect(gate.ran).toEqual([]);
      expect(gate.status()?.message).toContain(
        "Can't check whether the database was restored",
      );
      expect(await metricsOf(gate)).toMatchObject({ waitingActions: 2 });
      gate.api.before = undefined;
      await gate.finish();
      expect(gate.ran).toEqual(['a', 'b']);
    },
  );

  it('fails a request without its content, and blames nobody', async () => {
    const { db, ports } = await aGate();
    const content = {
      proposal: JSON.stringify({ actions: [refund('a')] }),
      evidence: [],
      outputs: { template: '', parameters: '' },
    };
    await new RequestStore(db).add(
      {
        id: KEY.name,
        cluster: 'embedded',
        namespace: KEY.namespace,
        callDigest: '',
        createdAt: '',
      },
      content,
    );
    const cluster = aCluster();
    cluster.ports.execution = ports.execution;
    const onlyGate = {
      entrypoint: 'suspend-gate',
      templates: [{ name: 'suspend-gate', suspend: {} }],
      arguments: {
        parameters: [
          { name: 'portal_request', value: '' },
          { name: 'target_urls' },
        ],
      },
    };
    const annotations = {
      'agent-workloads.io/user-parameters': 'portal_request',
    };
    const template = aTemplate({ metadata: { annotations } });
    cluster.store.put({ ...template, spec: onlyGate });
    const { orchestration } = launched().spec;
    const parameters = { portal_request: computeDigest(content) };
    cluster.store.put(
      launched({ spec: { orchestration: { ...orchestration, parameters } } }),
    );
    await cluster.settle();
    const argo = (phase: 'Running' | 'Failed') => {
      const workflow = cluster.store.workflows.get(RUN);
      if (!workflow) throw new Error(cluster.status()?.message);
      const startedAt = '2026-11-23T12:00:00Z';
      const times = {
        startedAt,
        ...(phase === 'Failed' && { finishedAt: startedAt }),
      };
      const { name } = RUN;
      const node = {
        id: name,
        name,
        displayName: name,
        templateName: 'suspend-gate',
        type: 'Suspend' as const,
        phase,
        ...times,
      };
      cluster.store.put<Workflow>({
        ...workflow,
        status: { phase, ...times, nodes: { [name]: node } },
      });
      return cluster.settle();
    };
    await argo('Running');
    expect(cluster.gate()?.proposalDigest).toBeDefined();
    await lose(db);
    await cluster.settle();
    expect(cluster.store.workflows.get(RUN)?.spec.shutdown).toBe('Terminate');
    await argo('Failed');
    expect(cluster.status()).toMatchObject({
      phase: 'Failed',
      message: REQUEST_LOST_MESSAGE,
    });
    expect(JSON.stringify(cluster.status())).not.toMatch(/changed/i);
  });
});
