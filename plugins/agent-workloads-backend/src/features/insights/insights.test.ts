import { resolvePackagePath } from '@backstage/backend-plugin-api';
import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import {
  agentWorkloadReadPermission,
  type Insights,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import request from 'supertest';
import {
  agentWorkloadConditions,
  createAgentWorkloadConditionalDecision,
} from '../../core/api/permissions/policyConditions';
import { DatabaseHistory } from '../../core/storage/history/DatabaseHistory';
import type {
  AttemptRecord,
  HistoryFilter,
} from '../../core/storage/history/History';
import { migrate } from '../../core/storage/history/migrate';
import { anArchivedAttempt } from '../../core/wiring/__testUtils__/anArchivedAttempt';
import { startApi } from '../../core/wiring/__testUtils__/startApi';
import {
  aGate,
  aTemplate,
  aWorkload,
  InMemoryClusterStore,
} from '../../testUtils';
import { InsightStore } from './InsightStore';
import { listEvents, toFigures } from './sums';
import {
  narrowFilter,
  SCOPE_COLUMNS,
} from '../../core/storage/history/narrowFilter';
import { UsageStore } from '../../core/storage/usage/UsageStore';
import { createMigratedDatabases } from '../../core/storage/__testUtils__/createMigratedDatabases';

const databases = createMigratedDatabases();
const MIGRATIONS = resolvePackagePath(
  '@agent-workloads/backstage-plugin-agent-workloads-backend',
  'migrations',
);
const ADA = 'user:default/ada';
const GRACE = 'user:default/grace';
const RESEARCH = 'group:default/market-research';
const RISK = 'group:default/risk';
const OPENED = '2026-11-20T12:00:00Z';
const BASE = anArchivedAttempt(new InMemoryClusterStore());
const { isOwner, isRequester, inNamespace } = agentWorkloadConditions;

type Resolution = NonNullable<WorkloadGate['resolution']>;

function anAttempt(
  name: string,
  changes: Partial<AttemptRecord> = {},
): AttemptRecord {
  return { ...BASE, name, workloadUid: `uid-${name}`, ...changes };
}

/** A status with one gate that ended after so many minutes. */
function decided(minutes: number, changes: Partial<Resolution> = {}) {
  const at = new Date(Date.parse(OPENED) + minutes * 60_000).toISOString();
  const resolution: Resolution = {
    state: 'Approved',
    by: [GRACE],
    at,
    mac: '',
    ...changes,
  };
  return {
    status: {
      gates: [
        {
          ...aGate({ openedAt: OPENED }),
          proposalDigest: 'sha256:1',
          resolution,
        },
      ],
    },
  };
}

it('counts a bypass once, also if a retry inherits it', () => {
  const gates = [
    { ...aGate(), state: 'Bypassed' as const, resolvedAt: OPENED },
  ];
  const events = ['2026-11-20T11:00:00Z', '2026-11-20T13:00:00Z'].flatMap(
    startedAt => listEvents(anAttempt('a', { startedAt, status: { gates } })),
  );
  expect(toFigures(events.map(({ sums }) => sums))).toMatchObject({
    runs: 2,
    bypassed: 1,
  });
});

describe.each([
  ['SQLITE_3', ''],
  ['POSTGRES_18', ' @exhaustive'],
] as const)('insights, %s%s', (id, _tag) => {
  let stop = async () => {};
  afterEach(() => stop());

  async function start(timeZone: string = 'UTC') {
    const db = await databases.init(id);
    const history = await DatabaseHistory.create(
      mockServices.database({ knex: db }),
    );
    const api = await startApi({ db, settings: { timeZone } });
    stop = api.stop;
    const send = (query: string) =>
      request(api.server)
        .get(`/api/agent-workloads/insights${query}`)
        .set('Authorization', mockCredentials.user.header(ADA));
    const logger = mockServices.logger.mock();
    return {
      api,
      db,
      history,
      send,
      logger,
      store: new InsightStore(db, timeZone, logger),
      get: async (query: string = ''): Promise<Insights> =>
        (await send(query).expect(200)).body,
      /** Archives an attempt. Without a cost, it reported no usage. */
      async add(record: AttemptRecord, costUsd?: number, problem?: string) {
        await history.upsert(record);
        if (costUsd === undefined) return;
        const { cluster, namespace, owner = '', requester = '' } = record;
        const pipeline = record.pipeline.name;
        await new UsageStore(db).save(
          {
            workloadUid: record.workloadUid,
            workloadName: record.name,
            attempt: 1,
            nodeId: 'pod',
            step: 'agent',
            hasFailed: false,
            scope: {
              cluster,
              namespace,
              pipeline,
              owner,
              requester,
              day: '2026-11-20',
            },
            state: 'final',
            usage: {
              calls: costUsd > 0 || problem ? 1 : 0,
              inputTokens: 1,
              outputTokens: 1,
              costUsd,
              problem,
            },
          },
          api.clock.now(),
        );
      },
    };
  }

  it('counts each outcome once, and times only what waited for people', async () => {
    const { add, get } = await start();
    const outcomes = [
      decided(2000, { by: ['policy'] }),
      decided(0, { by: ['policy'], state: 'Rejected' }),
      decided(1),
      decided(2, { selection: '{"answers":{"edited":"yes"}}' }),
      decided(10, { selection: '{"excluded":["a"]}' }),
      decided(20, { selection: '{"edited":{"a":{}}}' }),
      decided(30, { state: 'Rejected', sentBack: true }),
      decided(40, { state: 'Rejected' }),
      decided(24 * 60, { state: 'TimedOut', by: [] }),
    ];
    for (const [index, outcome] of outcomes.entries())
      await add(anAttempt(`run-${index}`, outcome));
    const { total, days, teams, pipelines } = await get();
    expect(total).toMatchObject({
      runs: 9,
      autoApproved: 1,
      rejectedByPolicy: 1,
      approved: 2,
      changed: 3,
      rejected: 1,
      expired: 1,
      longestWait: { name: 'run-8', uid: 'uid-run-8', seconds: 86_400 },
    });
    expect(Math.abs(Number(total.medianSeconds) / 900 - 1)).toBeLessThan(0.05);
    expect(
      days.map(day => [day.day, day.runs, day.expired]).slice(3, 5),
    ).toEqual([
      ['2026-11-20', 9, 0],
      ['2026-11-21', 0, 1],
    ]);
    expect(teams).toEqual([{ owner: RESEARCH, ...total }]);
    expect(pipelines).toMatchObject([
      { pipeline: BASE.pipeline.name, ...total },
    ]);
  });

  it('counts failures, and no empty proposal as auto-approved, also in the sums of an earlier version', async () => {
    const { add, get, db } = await start();
    const ended = (reason: string) => [
      {
        type: 'Succeeded' as const,
        status: 'False' as const,
        reason,
        message: '',
        lastTransitionTime: OPENED,
      },
    ];
    const gates = decided(0, { by: ['policy'] }).status.gates.map(gate => ({
      ...gate,
      nothingFound: { summary: '', mac: '' },
    }));
    await add(
      anAttempt('empty', {
        phase: 'Completed',
        status: { gates, conditions: ended('NothingFound') },
      }),
      0,
    );
    for (const reason of ['WorkflowFailed', 'Stopped', 'GateRejected'])
      await add(
        anAttempt(reason, {
          phase: 'Failed',
          status: { conditions: ended(reason) },
        }),
      );
    const expected = { runs: 4, failed: 1, autoApproved: 0 };
    expect((await get()).total).toMatchObject({
      ...expected,
      costUsd: 0,
      isCostLowerBound: false,
    });

    await db.migrate.down({
      directory: MIGRATIONS,
      name: '20270105_insight_counts.js',
    });
    await db('insight_days').update({ sums: '{"runs":4,"autoApproved":1}' });
    await db('attempts').update({
      summed_events: JSON.stringify(['', gates[0]?.nodeId]),
    });
    await migrate(db);
    expect((await get()).total).toMatchObject(expected);
  });

  it('tells apart the gates that were sent back, also in the sums of an earlier version', async () => {
    const { add, get, db } = await start();
    const sentBack = decided(1, { state: 'Rejected', sentBack: true });
    await add(anAttempt('one', sentBack));
    await get();
    await db.migrate.down({
      directory: MIGRATIONS,
      name: '20270154_insight_outcomes.js',
    });
    await db('insight_days').update({ sums: '{"runs":1,"changed":1}' });
    await db('attempts').update({
      summed_events: JSON.stringify(['', sentBack.status.gates[0]?.nodeId]),
    });
    await migrate(db);
    expect((await get()).total).toMatchObject({
      runs: 1,
      changed: 1,
      sentBack: 1,
      rejected: 0,
    });
  });

  it('counts an attempt once, however often it is archived and however many replicas add it', async () => {
    const { add, get, store } = await start();
    await add(anAttempt('one', { ended: false }));
    expect((await get()).total).toMatchObject({ runs: 1, approved: 0 });
    for (let round = 0; round < 2; round++) {
      await add(anAttempt('one', decided(5)));
      await Promise.all([store.update(), store.update(), store.update()]);
    }
    await add(anAttempt('one', { attempt: 2 }));
    expect((await get()).total).toMatchObject({ runs: 2, approved: 1 });
  });

  it('shows only what conditional permissions allow, in every figure', async () => {
    const { add, get, api } = await start();
    const other = { owner: RISK, requester: GRACE };
    await add(anAttempt('team', { requester: GRACE, ...decided(1) }), 1);
    await add(anAttempt('both', decided(2)), 2);
    await add(anAttempt('mine', { owner: RISK, ...decided(3) }), 4);
    await add(anAttempt('secret', { ...other, ...decided(4) }), 8);
    await add(
      anAttempt('far', { ...other, namespace: 'far', ...decided(5) }),
      16,
    );
    const team = isOwner({ owners: [RESEARCH] });
    const mine = isRequester({ users: [ADA] });
    const cases: Array<
      [
        Parameters<typeof createAgentWorkloadConditionalDecision>[1],
        number,
        number,
        string,
      ]
    > = [
      [team, 2, 3, 'both'],
      [mine, 2, 6, 'mine'],
      [{ anyOf: [team, mine] }, 3, 7, 'mine'],
      [{ allOf: [team, { not: mine }] }, 1, 1, 'team'],
      [{ not: inNamespace({ namespaces: ['far'] }) }, 4, 15, 'secret'],
    ];
    for (const [conditions, runs, costUsd, name] of cases) {
      api.decisions['agentworkload.read'] =
        createAgentWorkloadConditionalDecision(
          agentWorkloadReadPermission,
          conditions,
        );
      await api.forget();
      expect(await get()).toMatchObject({
        total: {
          runs,
          approved: runs,
          costUsd,
          isCostLowerBound: false,
          longestWait: { name },
        },
        pipelines: [{ namespace: 'demo', runs }],
        isPartial: false,
      });
    }
    api.decisions['agentworkload.read'] = { result: AuthorizeResult.DENY };
    await api.forget();
    expect(await get()).toMatchObject({
      total: { runs: 0 },
      pipelines: [],
      teams: [],
    });
  });

  it('leaves out what depends on a column that the sums lack', async () => {
    const { add, store } = await start();
    await add(anAttempt('one'));
    await store.update();
    const name = { column: 'name', values: ['one'] } as const;
    const owner = { column: 'owner', values: [RESEARCH] } as const;
    const count = async (filter: HistoryFilter) =>
      (
        await store.listDays(
          '2026-11-20',
          '2026-11-20',
          narrowFilter(filter, SCOPE_COLUMNS),
        )
      ).length;
    expect(await count({ not: name })).toBe(0);
    expect(await count({ allOf: [owner, { text: 'other' }] })).toBe(0);
    expect(await count({ anyOf: [owner, name] })).toBe(1);
  });

  it("leaves out the days before a team's namespace was created", async () => {
    const { add, store, db } = await start('Asia/Tokyo');
    await add(anAttempt('one', { startedAt: '2026-11-20T03:00:00Z' }), 2);
    await store.update();
    const count = async (ownedSince: string) => {
      const filter = narrowFilter({ ownedSince }, SCOPE_COLUMNS);
      const week = ['2026-11-17', '2026-11-23'] as const;
      const sums = await store.listDays(...week, filter);
      const costs = await new UsageStore(db).listDays(
        ...week,
        {},
        { filter, timeZone: 'Asia/Tokyo' },
      );
      return [sums.some(({ day }) => day === '2026-11-20'), costs.length > 0];
    };
    expect(await count('2026-11-20T02:00:00Z')).toEqual([true, true]);
    expect(await count('2026-11-20T15:00:00Z')).toEqual([false, false]);
  });

  it('never shows an unknown cost as 0', async () => {
    const { add, get } = await start();
    await add(anAttempt('a', { owner: 'a' }), 2);
    await add(anAttempt('b', { owner: 'b' }), 3, 'Killed.');
    await add(anAttempt('c', { owner: 'c' }), 0, 'No price.');
    await add(anAttempt('d', { owner: 'd' }));
    const { total, teams } = await get();
    expect(
      [total, ...teams].map(row => [row.costUsd, row.isCostLowerBound]),
    ).toEqual([
      [5, true],
      [2, false],
      [3, true],
      [undefined, true],
      [undefined, true],
    ]);
  });

  it('keeps the cost exact beside a pipeline that runs no pod', async () => {
    const { add, get, api } = await start();
    const templates = [
      { name: 'main', dag: { tasks: [{ name: 'gate', template: 'gate' }] } },
      { name: 'gate', suspend: {} },
    ];
    const pipeline = { ...BASE.pipeline, name: 'approvals' };
    api.store.put(
      aTemplate({ metadata: { name: pipeline.name }, spec: { templates } }),
    );
    await add(anAttempt('a'), 2);
    await add(anAttempt('request', { pipeline }));
    expect((await get()).total).toMatchObject({
      costUsd: 2,
      isCostLowerBound: false,
    });
  });

  it('includes a gate that still waits, if the caller may read it', async () => {
    const { add, get, api } = await start();
    await add(anAttempt('quick', decided(1)));
    api.store.put(
      aWorkload({
        status: { phase: 'Suspended', attempt: 1, gates: [aGate()] },
      }),
    );
    expect((await get()).total.longestWait).toMatchObject({
      seconds: 300,
      isWaiting: true,
    });
    expect((await get('?weeksAgo=1')).total.longestWait).toBeUndefined();
    api.decisions['agentworkload.read'] = { result: AuthorizeResult.DENY };
    await api.forget();
    expect((await get()).total.longestWait).toBeUndefined();
  });

  it('uses the configured time zone, also for earlier weeks', async () => {
    const { add, get, send } = await start('Asia/Tokyo');
    await add(anAttempt('a', { startedAt: '2026-11-16T14:59:00Z' }));
    await add(anAttempt('b', { startedAt: '2026-11-16T15:00:00Z' }));
    expect(await get()).toMatchObject({
      from: '2026-11-17',
      total: { runs: 1 },
    });
    expect(await get('?weeksAgo=1')).toMatchObject({
      to: '2026-11-16',
      total: { runs: 1 },
    });
    await send('?weeksAgo=-1').expect(400);
  });

  it('names pruned days instead of showing them as empty', async () => {
    const { add, get, api, db } = await start();
    await add(anAttempt('old'), 1);
    await get();
    for (const prune of api.extensions.pruners ?? [])
      await prune(new Date('2026-11-21T08:00:00Z'));
    const { days, prunedBefore, pipelines } = await get();
    expect([prunedBefore, pipelines]).toEqual(['2026-11-22', []]);
    expect(days.map(({ day }) => day)).toEqual(['2026-11-22', '2026-11-23']);
    expect(await get('?weeksAgo=1')).toMatchObject({ prunedBefore, days: [] });
    expect(await db('insight_days')).toEqual([]);
  });

  it('adds the archive from before the upgrade, and bounds the answer', async () => {
    const { add, get, db, store, logger } = await start();
    for (let index = 0; index < 202; index++)
      await add(
        anAttempt(`run-${index}`, {
          owner: `team-${index}`,
          namespace: `ns-${index}`,
          ...decided(1),
        }),
      );
    await db('attempts')
      .where({ name: 'run-0' })
      .update({ record: '{', created_at: '2000' });
    await db.migrate.down({
      directory: MIGRATIONS,
      name: '20261229_insights.js',
    });
    await migrate(db);
    expect(await get()).toMatchObject({
      isCatchingUp: true,
      total: { runs: 200 },
    });
    expect(await store.update()).toBe(false);
    expect(logger.warn).toHaveBeenCalledTimes(1);
    const { teams, pipelines, ...insights } = await get();
    expect([teams.length, pipelines.length]).toEqual([100, 100]);
    expect(insights).toMatchObject({
      isCatchingUp: false,
      teamCount: 201,
      pipelineCount: 201,
      total: { runs: 201, approved: 201 },
    });
  });
});
