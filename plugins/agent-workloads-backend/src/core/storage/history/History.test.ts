import { resolvePackagePath } from '@backstage/backend-plugin-api';
import { TestDatabases, mockServices } from '@backstage/backend-test-utils';
import type { WorkloadCondition } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Knex } from 'knex';
import { DatabaseHistory } from './DatabaseHistory';
import type { AttemptRecord, History, HistoryFilter } from './History';
import { getExternalWorkloadName } from '../../domain/workload/externalRun';
import { parseSearch } from '../../domain/workload/parseSearch';

const aRecord = (overrides: Partial<AttemptRecord> = {}): AttemptRecord => ({
  cluster: 'embedded',
  clusterUid: 'c1',
  workloadUid: 'w1',
  attempt: 1,
  namespace: 'demo',
  name: 'competitors',
  owner: 'group:default/research',
  requester: 'user:default/ada',
  pipeline: { name: 'visual-analysis-template', kind: 'WorkflowTemplate' },
  phase: 'Completed',
  ended: true,
  createdAt: '2026-11-23T12:00:00Z',
  finishedAt: '2026-11-23T12:15:00Z',
  jobId: 'competitors',
  prefix: 'runs',
  spec: {
    objective: 'Compare prices by 100%',
    orchestration: {
      workflowTemplateRef: { name: 'visual-analysis-template' },
    },
  },
  status: { phase: 'Completed', gates: [] },
  nodes: [],
  artifacts: [],
  ...overrides,
});

const key = { clusterUid: 'c1', workloadUid: 'w1', attempt: 1 };

/** The same tests for every implementation. */
function describeHistory(open: () => Promise<History>) {
  let history: History;
  beforeEach(async () => {
    history = await open();
  });

  const names = async (filter: HistoryFilter) =>
    (await history.list({ filter, limit: 10, sort: 'name' })).items.map(
      ({ name }) => name,
    );

  it('gives back what was stored', async () => {
    await history.upsert(aRecord());
    expect(await history.get(key)).toEqual(aRecord());
    expect(await history.get({ ...key, attempt: 2 })).toBeUndefined();
  });

  it('finds completion times only among the last runs, and only those that match', async () => {
    const times = (day: number) => ({
      startedAt: `2026-11-0${day}T12:00:00Z`,
      finishedAt: `2026-11-0${day}T12:15:00Z`,
    });
    for (const day of [1, 2, 3, 4])
      await history.upsert(
        aRecord({
          workloadUid: `w${day}`,
          name: `run-${day}`,
          createdAt: `2026-11-0${day}T09:00:00Z`,
          ...times(day),
        }),
      );
    const { cluster, namespace, pipeline } = aRecord();
    const filter: HistoryFilter = {
      not: { column: 'name', values: ['run-3'] },
    };
    expect(
      await history.listCompletionTimes(
        { cluster, namespace, pipeline: pipeline.name },
        { limit: 2, exceptUid: 'w4', filter },
      ),
    ).toEqual([times(2)]);
  });

  it('replaces an attempt, and never an end by something earlier', async () => {
    await history.upsert(aRecord({ phase: 'Running', ended: false }));
    await history.upsert(aRecord());
    await history.upsert(aRecord({ phase: 'Suspended', ended: false }));
    expect((await history.get(key))?.phase).toBe('Completed');
    expect((await history.list({ limit: 5 })).total).toBe(1);
  });

  it.each(['1231', '3212', '1322', '2131'])(
    'lists only the last attempt after writes in the order %s',
    async order => {
      for (const attempt of order)
        await history.upsert(aRecord({ attempt: Number(attempt) }));
      const { items } = await history.list({ limit: 5 });
      expect(items.map(({ attempt }) => attempt)).toEqual([3]);
    },
  );

  it('lists the newest attempt of a workload, and all of them when asked', async () => {
    await history.upsert(aRecord({ attempt: 2, phase: 'Failed' }));
    await history.upsert(aRecord());
    expect(
      (await history.list({ limit: 5 })).items.map(({ attempt }) => attempt),
    ).toEqual([2]);
    expect(
      (await history.listAttempts(key)).map(({ attempt }) => attempt),
    ).toEqual([2, 1]);
  });

  it('reads earlier attempts only as far back as asked', async () => {
    for (let attempt = 1; attempt <= 7; attempt++)
      await history.upsert(aRecord({ attempt }));
    const listBackTo = async (last: number) =>
      (await history.listAttemptsBackTo(key, each => each.attempt === last))
        .map(each => each.attempt)
        .join('');
    expect(await listBackTo(7)).toBe('7');
    expect(await listBackTo(4)).toBe('7654');
    expect(await listBackTo(0)).toBe('7654321');
  });

  it('lists the last results of each filter', async () => {
    for (const [day, namespace] of ['a', 'a', 'b'].entries())
      await history.upsert(
        aRecord({
          namespace,
          workloadUid: `w${day}`,
          createdAt: `2026-11-1${day}T12:00:00Z`,
        }),
      );
    const filters = ['a', 'b'].map((name): HistoryFilter => ({
      column: 'namespace',
      values: [name],
    }));
    const results = await history.listLastResults(filters, 1);
    expect(results.map(({ uid }) => uid).sort()).toEqual(['w1', 'w2']);
  });

  it('finds the last workload of a name', async () => {
    await history.upsert(aRecord());
    await history.upsert(
      aRecord({ workloadUid: 'w2', createdAt: '2026-11-24T12:00:00Z' }),
    );
    const ref = { cluster: 'embedded', namespace: 'demo', name: 'competitors' };
    expect((await history.findByName(ref))?.workloadUid).toBe('w2');
    for (const uid of ['w1', 'w2', undefined])
      expect(
        (await history.findByName({ ...ref, uid: uid ?? 'w3' }))?.workloadUid,
      ).toBe(uid);
    expect(
      await history.findByName({ ...ref, namespace: 'other' }),
    ).toBeUndefined();
  });

  it('finds the workload of one of its files, whichever attempt that is of', async () => {
    await history.upsert(aRecord());
    await history.upsert(aRecord({ attempt: 2 }));
    const file = { attempt: 1, nodeId: 'n', artifact: 'a', file: undefined };
    const ref = { cluster: 'embedded', namespace: 'demo', name: 'competitors' };
    const found = await history.findByName({ ...ref, ...file });
    expect(found?.attempt).toBe(2);
  });

  it('finds the runs of a schedule, and nothing with a similar name', async () => {
    const runs = ['report-29923560', 'report-29923561'];
    const others = [
      'weekly-report-29923560',
      'report-x-29923560',
      'report-20261222',
      'report-2992356',
      'report',
    ];
    for (const name of [...runs, ...others])
      await history.upsert(aRecord({ name, workloadUid: name }));
    expect(await names({ schedule: 'report' })).toEqual(runs);
    expect(await names({ schedule: 'report\0' })).toEqual([]);
  });

  describe('with three workloads', () => {
    beforeEach(async () => {
      await history.upsert(
        aRecord({
          name: 'alpha',
          workloadUid: 'w1',
          createdAt: '2026-11-23T12:00:01Z',
        }),
      );
      await history.upsert(
        aRecord({
          name: 'beta',
          workloadUid: 'w2',
          createdAt: '2026-11-23T12:00:01Z',
          owner: undefined,
          phase: 'Failed',
        }),
      );
      await history.upsert(
        aRecord({
          name: 'gamma',
          workloadUid: 'w3',
          createdAt: '2026-11-23T12:00:03Z',
          namespace: 'other',
          requester: undefined,
        }),
      );
    });

    it.each([
      'created',
      '-created',
      'name',
      '-name',
      'owner',
      '-owner',
      'pipeline',
      '-pipeline',
      'state',
      '-state',
    ] as const)('pages through %s without gaps or repeats', async sort => {
      const whole = await history.list({ sort, limit: 10 });
      const paged: string[] = [];
      let cursor: string | undefined;
      do {
        const page = await history.list({ sort, limit: 1, cursor });
        expect(page.total).toBe(3);
        paged.push(...page.items.map(({ name }) => name));
        cursor = page.nextCursor;
      } while (cursor);
      expect(paged).toEqual(whole.items.map(({ name }) => name));
      expect(new Set(paged).size).toBe(3);
    });

    it('sorts the newest first unless told otherwise', async () => {
      expect((await history.list({ limit: 1 })).items[0]?.name).toBe('gamma');
    });

    it('knows owners and requesters however their refs are written', async () => {
      await history.upsert(
        aRecord({
          name: 'delta',
          workloadUid: 'w4',
          owner: 'group:default/Secret',
          requester: 'user:default/Eve',
        }),
      );
      const owned: HistoryFilter = {
        column: 'owner',
        values: ['group:default/secret'],
      };
      expect(await names(owned)).toEqual(['delta']);
      expect(await names({ not: owned })).not.toContain('delta');
      expect(
        await names({ column: 'requester', values: ['user:default/eve'] }),
      ).toEqual(['delta']);
    });

    it.each<[string, HistoryFilter, string[]]>([
      ['a value', { column: 'namespace', values: ['other'] }, ['gamma']],
      [
        'several values',
        { column: 'state', values: ['Failed', 'Completed'] },
        ['alpha', 'beta', 'gamma'],
      ],
      ['no value at all', { column: 'owner', values: [] }, []],
      [
        'a pipeline',
        { column: 'pipeline', values: ['visual-analysis-template'] },
        ['alpha', 'beta', 'gamma'],
      ],
      [
        'the time of their launch',
        { createdSince: '2026-11-23T12:00:02Z' },
        ['gamma'],
      ],
      [
        'launches before a time',
        { createdUntil: '2026-11-23T12:00:01Z' },
        ['alpha', 'beta'],
      ],
      [
        'their end, at that very time too',
        { finishedSince: '2026-11-23T12:15:00Z' },
        ['alpha', 'beta', 'gamma'],
      ],
      [
        'no end since',
        { not: { finishedSince: '2026-11-23T12:15:01Z' } },
        ['alpha', 'beta', 'gamma'],
      ],
      ['text in the objective', { text: 'PRICES' }, ['alpha', 'beta', 'gamma']],
      ['text in the name', { text: 'amm' }, ['gamma']],
      [
        'text with a wildcard in it',
        { text: '100%' },
        ['alpha', 'beta', 'gamma'],
      ],
      ['text that is a wildcard', { text: '_eta' }, []],
      [
        'all of some',
        {
          allOf: [
            { column: 'namespace', values: ['demo'] },
            { column: 'state', values: ['Failed'] },
          ],
        },
        ['beta'],
      ],
      [
        'any of some',
        {
          anyOf: [
            { column: 'name', values: ['alpha'] },
            { column: 'state', values: ['Failed'] },
          ],
        },
        ['alpha', 'beta'],
      ],
      ['all of none', { allOf: [] }, ['alpha', 'beta', 'gamma']],
      ['any of none', { anyOf: [] }, []],
      [
        'not a value, where some have none',
        { not: { column: 'owner', values: ['group:default/research'] } },
        ['beta'],
      ],
      [
        'not no value',
        { not: { column: 'owner', values: [] } },
        ['alpha', 'beta', 'gamma'],
      ],
      ['an injection', { column: 'name', values: ["x') or 1=1 --"] }, []],
      ['text that no row can hold', { text: 'a\0' }, []],
      ['a value that no row can hold', { column: 'name', values: ['a\0'] }, []],
      [
        'not a value that no row can hold',
        { not: { column: 'name', values: ['alpha', 'a\0'] } },
        ['beta', 'gamma'],
      ],
    ])('filters by %s', async (_what, filter, want) => {
      expect(await names(filter)).toEqual(want);
    });

    it('refuses a cursor of another list', async () => {
      const { nextCursor } = await history.list({ sort: 'name', limit: 1 });
      await expect(
        history.list({ sort: '-name', limit: 1, cursor: nextCursor }),
      ).rejects.toMatchObject({ name: 'InputError' });
      await expect(
        history.list({ limit: 1, cursor: 'rubbish' }),
      ).rejects.toMatchObject({ name: 'InputError' });
      const withNul = Buffer.from('["-created","a\\u0000","w"]');
      await expect(
        history.list({ limit: 1, cursor: withNul.toString('base64url') }),
      ).rejects.toMatchObject({ name: 'InputError' });
    });
  });

  it('calls a run that its gate ended rejected', async () => {
    const at = '2026-11-23T12:15:00Z';
    const ended = (reason: string): Partial<AttemptRecord> => ({
      name: reason,
      workloadUid: reason,
      phase: 'Failed',
      status: {
        conditions: [
          {
            type: 'Succeeded',
            status: 'False',
            reason,
            message: 'Over',
            lastTransitionTime: at,
          },
        ],
      },
    });
    for (const reason of [
      'RunFailed',
      'Stopped',
      'GateRejected',
      'GateTimedOut',
    ])
      await history.upsert(aRecord(ended(reason)));
    expect(await names({ column: 'state', values: ['Rejected'] })).toEqual([
      'GateRejected',
      'GateTimedOut',
    ]);
    expect(await names({ column: 'state', values: ['Failed'] })).toEqual([
      'RunFailed',
      'Stopped',
    ]);
    expect(await names({ column: 'shown', values: ['Failed'] })).toEqual([
      'RunFailed',
    ]);
    expect(
      await names({ column: 'shown', values: ['Stopped', 'Expired'] }),
    ).toEqual(['GateTimedOut', 'Stopped']);
    expect(
      await names({
        not: { column: 'shown', values: ['Stopped', 'Rejected'] },
      }),
    ).toEqual(['GateTimedOut', 'RunFailed']);
  });

  it('counts a run without an end among those that have not ended since a time', async () => {
    await history.upsert(aRecord({ ended: false, finishedAt: undefined }));
    const filter = { finishedSince: '2026-11-23T12:00:00Z' };
    expect(await names(filter)).toEqual([]);
    expect(await names({ not: filter })).toEqual(['competitors']);
  });

  it('lists a batch by a workload that matches the filter', async () => {
    for (const name of ['a', 'b', 'c'])
      await history.upsert(
        aRecord({
          name,
          workloadUid: name,
          batch: 'b1',
          phase: name === 'a' ? 'Completed' : 'Failed',
        }),
      );
    const filter = { column: 'state', values: ['Failed'] } as const;
    expect(
      await history.list({ filter, groupBatches: true, limit: 5 }),
    ).toMatchObject({
      items: [{ name: 'b' }],
      batches: [{ id: 'b1', state: 'Failed', count: 2 }],
    });
  });

  it('tells where runs ran and for whom, each combination once', async () => {
    await history.upsert(aRecord());
    await history.upsert(aRecord({ workloadUid: 'w2' }));
    await history.upsert(
      aRecord({ workloadUid: 'w3', namespace: 'other', owner: undefined }),
    );
    const place = {
      cluster: 'embedded',
      pipeline: 'visual-analysis-template',
    };
    const places = await history.listRunScopes({ limit: 10 });
    expect(places).toHaveLength(2);
    expect(places).toEqual(
      expect.arrayContaining([
        { ...place, namespace: 'demo', owner: 'group:default/research' },
        { ...place, namespace: 'other' },
      ]),
    );
    expect(await history.listRunScopes({ limit: 1 })).toHaveLength(1);
    const perValue = await history.listScopePerValue({ limit: 10 });
    expect(perValue).toEqual(expect.arrayContaining(places));
  });

  it('keeps an objective with a NUL, and finds the rest of its text', async () => {
    const { spec } = aRecord();
    const odd = aRecord({ spec: { ...spec, objective: 'Compare\0prices' } });
    await history.upsert(odd);
    expect(await history.get(key)).toEqual(odd);
    expect(await names({ text: 'prices' })).toEqual(['competitors']);
  });

  it('finds é in both of its forms, and also as e', async () => {
    const { spec } = aRecord();
    for (const objective of ['Caf\u00e9', 'Cafe\u0301'])
      await history.upsert(
        aRecord({ workloadUid: objective, spec: { ...spec, objective } }),
      );
    for (const text of ['caf\u00c9', 'CAFE\u0301', 'cafe'])
      expect(await names({ text })).toHaveLength(2);
  });

  it('finds a run that started elsewhere by a pod, although its own name is shortened', async () => {
    const workflowRef = { name: `v1.2-${'long-'.repeat(9)}x7k2p`, uid: 'u1' };
    const { spec } = aRecord();
    await history.upsert(
      aRecord({
        name: getExternalWorkloadName(workflowRef),
        spec: {
          ...spec,
          orchestration: { ...spec.orchestration, workflowRef },
        },
      }),
    );
    const count = async (text: string) => {
      const search = { ...parseSearch(text), withValues: { anyOf: [] } };
      return (await history.list({ search, limit: 1 })).total;
    };
    const pod = `${workflowRef.name}-deploy-2837461923`;
    expect(await count(`wf/${workflowRef.name}`)).toBe(1);
    expect(await count(pod)).toBe(1);
    expect(await count(pod.replace('x7k2p', 'other'))).toBe(0);
    expect(await count('a\0')).toBe(0);
  });

  it('finds words that stand on two lines', async () => {
    const { spec } = aRecord();
    const objective = 'Each night\ncheck 100 % of the prices';
    await history.upsert(aRecord({ spec: { ...spec, objective } }));
    expect(await names({ text: 'night check 100 % of' })).toHaveLength(1);
    expect(await names({ text: 'night_check' })).toHaveLength(0);
  });

  it('finds nothing under a name that no row can hold', async () => {
    const ref = { cluster: 'embedded', namespace: 'demo', name: 'a\0' };
    expect(await history.findByName(ref)).toBeUndefined();
  });

  it('knows the attempts whose end is not stored', async () => {
    const running = { phase: 'Running', ended: false } as const;
    await history.upsert(aRecord());
    await history.upsert(aRecord({ attempt: 2, ...running }));
    await history.upsert(
      aRecord({ workloadUid: 'w2', name: 'other', ...running }),
    );
    await history.upsert(
      aRecord({ workloadUid: 'w3', cluster: 'elsewhere', ...running }),
    );
    const found = async (of: Parameters<History['listUnfinished']>[0]) =>
      (await history.listUnfinished(of)).map(
        ({ workloadUid, attempt }) => `${workloadUid}/${attempt}`,
      );
    const workload = { namespace: 'demo', name: 'competitors' };
    expect(await history.listUnfinishedNames('embedded')).toEqual([
      workload,
      { ...workload, name: 'other' },
    ]);
    expect(await found({ cluster: 'embedded', workload })).toEqual(['w1/2']);
  });

  it('prunes what ended long ago, and nothing that runs', async () => {
    await history.upsert(aRecord());
    await history.upsert(
      aRecord({
        workloadUid: 'w2',
        phase: 'Running',
        ended: false,
        finishedAt: undefined,
      }),
    );
    expect(await history.prune(new Date('2026-11-23T12:15:00Z'))).toBe(0);
    expect(await history.prune(new Date('2026-11-23T12:15:01Z'))).toBe(1);
    expect(
      (await history.list({ limit: 5 })).items.map(
        ({ workloadUid }) => workloadUid,
      ),
    ).toEqual(['w2']);
  });
}

const MIGRATIONS = resolvePackagePath(
  '@agent-workloads/backstage-plugin-agent-workloads-backend',
  'migrations',
);

/** As the first release left them. */
const OLD_COLUMNS = {
  started_at: null,
  began_at: null,
  search_values: null,
  search_pairs: null,
};

const BEGAN_MIGRATION = '20270137_attempt_began_at.js';

/** How the database executes a query. PostgreSQL sorts small tables, unless an index makes that unnecessary. */
async function planOf(
  knex: Knex,
  { sql, bindings }: Partial<Knex.Sql> = {},
): Promise<string> {
  const isPostgres = knex.client.config.client === 'pg';
  return knex.transaction(async tx => {
    if (isPostgres)
      for (const way of ['seqscan', 'bitmapscan', 'sort'])
        await tx.raw(`set local enable_${way} = off`);
    const explain = isPostgres ? 'explain' : 'explain query plan';
    const text = sql?.replace(/\$\d+/g, '?');
    return JSON.stringify(
      await tx.raw(`${explain} ${text}`, [...(bindings ?? [])]),
    );
  });
}

const databases = TestDatabases.create({ ids: ['SQLITE_3', 'POSTGRES_18'] });
describe.each(databases.eachSupportedId())('DatabaseHistory on %p', id => {
  let shared: Knex;
  beforeAll(async () => {
    shared = await databases.init(id);
  });
  describeHistory(async () => {
    const database = mockServices.database({ knex: shared });
    const history = await DatabaseHistory.create(database);
    await shared('attempts').del();
    return history;
  });

  it.each(['first', 'next'])(
    'reads the %s page in the order of an index',
    async page => {
      const knex = await databases.init(id);
      const database = mockServices.database({ knex });
      const history = await DatabaseHistory.create(database);
      for (let count = 0; count < 3; count += 1)
        await history.upsert(aRecord({ workloadUid: `w${count}` }));
      const { nextCursor } = await history.list({ limit: 1 });
      const queries: Knex.Sql[] = [];
      knex.on('query', query => queries.push(query));
      const filter = { column: 'state', values: ['Completed'] } as const;
      const cursor = page === 'next' ? nextCursor : undefined;
      await history.list({ filter, cursor, limit: 25 });
      const read = queries.find(({ sql }) => sql.includes('order by'));
      const plan = await planOf(knex, read);
      expect(plan).toMatch(/attempts_page_idx/);
      expect(plan).not.toMatch(/sort|temp b-tree/i);
    },
  );

  describe('when attempts began', () => {
    const at = (hour: number) => `2026-11-23T${hour}:00:00Z`;
    const since = {
      clusterUid: 'c1',
      namespace: 'demo',
      pipeline: 'visual-analysis-template',
      since: at(13),
      exceptWorkloadUid: 'own',
      limit: 10,
    };
    const request = { id: 'r', specDigest: '', mac: '', attempt: 3 };
    const records = [
      aRecord({ startedAt: at(12) }),
      aRecord({ attempt: 2, startedAt: at(15) }),
      aRecord({
        attempt: 3,
        finishedAt: at(17),
        status: {
          runRequests: [{ ...request, at: '2026-11-23T17:00:00.123Z' }],
        },
      }),
      aRecord({ workloadUid: 'gated', startedAt: at(16) }),
      aRecord({ workloadUid: 'queued', createdAt: at(13) }),
      aRecord({ workloadUid: 'own', startedAt: at(18) }),
      aRecord({ workloadUid: 'far', namespace: 'other', startedAt: at(18) }),
    ];
    const latestFirst = ['w1 3', 'gated 1', 'w1 2', 'queued 1'];

    async function open() {
      const knex = await databases.init(id);
      const database = mockServices.database({ knex });
      const history = await DatabaseHistory.create(database);
      for (const record of records) await history.upsert(record);
      const list = async (limit = 10) =>
        (await history.listAttemptsSince({ ...since, limit })).records.map(
          ({ workloadUid, attempt }) => `${workloadUid} ${attempt}`,
        );
      return { knex, history, list };
    }

    it('outlines an attempt by its columns, and fills an old row first', async () => {
      const { knex, history } = await open();
      const times = {
        startedAt: '2026-11-23T12:01:00Z',
        finishedAt: '2026-11-23T12:15:00Z',
      };
      const conditions = [{ reason: 'GateTimedOut' }] as WorkloadCondition[];
      const workload = { ...key, workloadUid: 'outlined' };
      for (const attempt of [1, 2])
        await history.upsert(
          aRecord({
            ...workload,
            ...times,
            attempt,
            phase: 'Failed',
            status: { conditions },
          }),
        );
      const row = (attempt: number) =>
        knex('attempts').where({ workload_uid: 'outlined', attempt });
      await row(1).update({ ...OLD_COLUMNS, standing: null });
      await row(2).update({ record: 'not read' });
      const outline = {
        ...times,
        ended: true,
        phase: 'Failed',
        state: 'Rejected',
        standing: 'Expired',
      };
      expect(await history.listAttemptOutlines(workload)).toEqual([
        { ...outline, attempt: 2 },
        { ...outline, attempt: 1 },
      ]);
    });

    it("lists a pipeline's attempts since a time, in the order of an index", async () => {
      const { knex, list } = await open();
      const queries: Knex.Sql[] = [];
      knex.on('query', query => queries.push(query));
      expect(await list()).toEqual(latestFirst);
      expect(await list(1)).toEqual(['w1 3']);
      const plan = await planOf(knex, queries[0]);
      expect(plan).toMatch(/attempts_began_since_idx/);
      expect(plan).not.toMatch(/sort|temp b-tree/i);
    });

    it('adds the runs that called one of its steps', async () => {
      const { history, list } = await open();
      const [record] = (await history.listAttemptsSince({ ...since, limit: 1 }))
        .records;
      const pipeline = { name: 'ci', kind: 'WorkflowTemplate' } as const;
      for (const name of [since.pipeline, `${since.pipeline}-x`])
        if (record)
          await history.upsert({
            ...record,
            pipeline,
            workloadUid: name === since.pipeline ? 'caller' : 'other',
            calledTemplates: ['library', name],
          });
      expect((await list()).sort()).toEqual(
        [...latestFirst, 'caller 3'].sort(),
      );
    });

    it('dates the rows from before the column for the start', async () => {
      const { knex, list } = await open();
      await knex.migrate.down({ directory: MIGRATIONS, name: BEGAN_MIGRATION });
      await knex('attempts').update({ started_at: null });
      for (const { createdAt, startedAt, ...record } of records)
        await knex('attempts')
          .where({ workload_uid: record.workloadUid, attempt: record.attempt })
          .update({
            record: JSON.stringify({ createdAt, startedAt, ...record }),
          });
      await knex.migrate.latest({ directory: MIGRATIONS });
      expect(await list()).toEqual(latestFirst);
    });

    it('lists a batch by the workload that began last', async () => {
      const { history } = await open();
      for (const [workloadUid, hour] of [
        ['a', 10],
        ['b', 20],
        ['c', 11],
      ] as const)
        await history.upsert(
          aRecord({ workloadUid, batch: 'b1', startedAt: at(hour) }),
        );
      const query = { sort: '-began', groupBatches: true, limit: 1 } as const;
      expect((await history.list(query)).items[0]?.workloadUid).toBe('b');
    });

    it('searches all attempts, and pages on with a cursor of the earlier order', async () => {
      const { history } = await open();
      await history.upsert(aRecord({ searchTitle: 'v1.4.1' }));
      const search = { ...parseSearch('v1.4.1'), withValues: { allOf: [] } };
      const { items } = await history.list({ search, limit: 10 });
      expect(items.map(({ attempt }) => attempt)).toEqual([3]);
      expect(await history.findEarlierMatches(items, search)).toEqual(
        new Map([['w1', 1]]),
      );
      const { nextCursor: cursor } = await history.list({ limit: 1 });
      await expect(
        history.list({ sort: '-began', cursor, limit: 1 }),
      ).resolves.toBeDefined();
    });
  });

  it('reads with one query what is asked at one moment', async () => {
    const knex = await databases.init(id);
    const history = await DatabaseHistory.create(
      mockServices.database({ knex }),
    );
    const keys = ['w1', 'w2', 'w3'].map(workloadUid => ({
      ...key,
      workloadUid,
    }));
    for (const each of keys.slice(1)) await history.upsert(aRecord(each));
    const queries = jest.fn();
    knex.on('query', queries);
    const found = await Promise.all(keys.map(each => history.get(each)));
    expect(found.map(one => one?.workloadUid)).toEqual([undefined, 'w2', 'w3']);
    expect(queries).toHaveBeenCalledTimes(1);
  });

  describe('the rows of an old release', () => {
    const SECRET = 'key-of-the-backend';
    const anOldRun = (workloadUid: string) =>
      aRecord({
        workloadUid,
        target: 'component:default/orders',
        startedAt: '2026-11-23T12:00:07Z',
        spec: { ...aRecord().spec, objective: 'Caf\u00e9' },
        trace: {
          nodes: {},
          steps: [],
          unreadArtifacts: [],
          isConnected: true,
          parameters: {
            digest: '',
            items: [
              { name: 'version', value: '1.4.1' },
              { name: 'note', value: `uses ${SECRET}` },
            ],
          },
        },
      });

    async function open(count = 1) {
      await shared('attempts').del();
      const history = new DatabaseHistory(shared, [SECRET]);
      for (let index = 0; index < count; index += 1)
        await history.upsert(anOldRun(`w${index + 1}`));
      await shared('attempts').update({
        summed: true,
        results_due_at: null,
        batch: 'b1',
      });
      const readRows = () => shared('attempts').orderBy('workload_uid');
      const current = await readRows();
      await shared('attempts').update({ ...OLD_COLUMNS, search: 'caf\u00e9' });
      const search = async (text: string) => {
        const query = { ...parseSearch(text), withValues: { allOf: [] } };
        return (await history.list({ search: query, limit: 1 })).total;
      };
      return { history, current, readRows, search };
    }

    it("get today's list columns, and keep all others", async () => {
      const { history, current, readRows } = await open();
      expect(await history.fillOldRows()).toBe(false);
      expect(await readRows()).toEqual(current);
    });

    it('are found by their text and values, but not by a secret', async () => {
      const { search } = await open();
      for (const text of ['CAFE', '1.4.1', 'version=1.4.1'])
        expect([text, await search(text)]).toEqual([text, 1]);
      for (const text of ['other=1.4.1', SECRET, 'uses'])
        expect([text, await search(text)]).toEqual([text, 0]);
    });

    it('are listed while more than a batch is left, but not searched', async () => {
      const { history, search } = await open(101);
      expect((await history.list({ limit: 1 })).total).toBe(101);
      await expect(search('1.4.1')).rejects.toMatchObject({
        name: 'ServiceUnavailableError',
        message: expect.stringContaining('still indexing'),
      });
      expect(await search('1.4.1')).toBe(101);
    });

    it("don't block a search if one is damaged", async () => {
      const { history, search } = await open(2);
      await shared('attempts')
        .where({ workload_uid: 'w1' })
        .update({ record: '{' });
      expect(await search('1.4.1')).toBe(1);
      const queries: Knex.Sql[] = [];
      const collect = (query: Knex.Sql) => queries.push(query);
      shared.on('query', collect);
      await history.fillOldRows();
      shared.off('query', collect);
      expect(queries).toHaveLength(1);
      expect(await planOf(shared, queries[0])).toMatch(/attempts_old_idx/);
    });

    it('name their failed steps as those that ended them', async () => {
      const { history } = await open(0);
      const nodes = [
        { id: 'build', phase: 'Succeeded' },
        { id: 'upload', phase: 'Failed' },
      ] as AttemptRecord['nodes'];
      await history.upsert(aRecord({ phase: 'Failed', nodes }));
      expect((await history.get(key))?.endedBy).toEqual(['upload']);
      await history.upsert(aRecord({ phase: 'Failed', nodes, endedBy: [] }));
      expect((await history.get(key))?.endedBy).toEqual([]);
    });
  });

  it('calls old runs rejected that their gate ended', async () => {
    const knex = await databases.init(id);
    const database = mockServices.database({ knex });
    const history = await DatabaseHistory.create(database);
    const reasons = ['GateRejected', 'GateTimedOut', 'Said "GateRejected"'];
    for (const reason of reasons)
      await history.upsert(
        aRecord({
          name: reason,
          workloadUid: reason,
          phase: 'Failed',
        }),
      );
    for (const reason of reasons)
      await knex('attempts')
        .where({ name: reason })
        .update({ record: JSON.stringify({ reason }) });
    await knex.migrate.down({
      directory: MIGRATIONS,
      name: '20261217_rejected.js',
    });
    await knex.migrate.latest({ directory: MIGRATIONS });
    const rejected = await knex('attempts').where({ phase: 'Rejected' });
    expect(rejected.map(({ name }) => name).sort()).toEqual([
      'GateRejected',
      'GateTimedOut',
    ]);
  });

  it('gives old runs the words that new ones get', async () => {
    const knex = await databases.init(id);
    const database = mockServices.database({ knex });
    const history = await DatabaseHistory.create(database);
    const runs: Array<
      [AttemptRecord['phase'], WorkloadCondition['type'], string]
    > = [
      ['Failed', 'Succeeded', 'RunFailed'],
      ['Failed', 'Succeeded', 'Stopped'],
      ['Failed', 'Succeeded', 'Deleted'],
      ['Failed', 'Succeeded', 'GateRejected'],
      ['Failed', 'Succeeded', 'GateTimedOut'],
      ['Completed', 'ResultDiffers', 'ResultDiffers'],
    ];
    for (const [phase, type, reason] of runs)
      await history.upsert(
        aRecord({
          workloadUid: reason,
          phase,
          status: {
            conditions: [
              {
                type,
                status: 'False',
                reason,
                message: '"reason":"Stopped"',
                lastTransitionTime: '2026-11-23T12:15:00Z',
              },
            ],
          },
        }),
      );
    const words = () =>
      knex('attempts')
        .select('workload_uid', 'standing')
        .orderBy('workload_uid');
    const before = await words();
    // Indexes have the column.
    for (const name of [
      BEGAN_MIGRATION,
      '20270130_history_indexes.js',
      '20261222_standing.js',
    ])
      await knex.migrate.down({ directory: MIGRATIONS, name });
    await knex.migrate.latest({ directory: MIGRATIONS });
    expect(await words()).toEqual(before);
    expect(before).toContainEqual({
      workload_uid: 'GateTimedOut',
      standing: 'Expired',
    });
  });
});
