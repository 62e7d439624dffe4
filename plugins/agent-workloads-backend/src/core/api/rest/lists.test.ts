import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import {
  ANNOTATIONS,
  agentWorkloadReadPermission,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import request from 'supertest';
import {
  agentWorkloadConditions,
  createAgentWorkloadConditionalDecision,
} from '../permissions/policyConditions';
import { aWorkload } from '../../../testUtils';
import { anArchivedAttempt } from '../../wiring/__testUtils__/anArchivedAttempt';
import {
  putLaunched,
  putWaiting,
} from '../../wiring/__testUtils__/putWorkloads';
import { startApi } from '../../wiring/__testUtils__/startApi';
import type { DatabaseHistory } from '../../storage/history/DatabaseHistory';

const BASE = '/api/agent-workloads';
const DENY = { result: AuthorizeResult.DENY } as const;
const as = (user: string) =>
  mockCredentials.user.header(`user:default/${user}`);

let api: Awaited<ReturnType<typeof startApi>>;
let history: DatabaseHistory;
beforeEach(async () => {
  api = await startApi();
  ({ history } = api);
});
afterEach(() => api.stop());

const get = (path: string, who = as('grace')) =>
  request(api.server).get(`${BASE}${path}`).set('Authorization', who);

describe('GET /workloads', () => {
  const names = (body: { items: Array<{ name: string }> }) =>
    body.items.map(({ name }) => name);

  it('pages in a stable order while rows come and go', async () => {
    for (const name of ['a', 'b', 'c', 'd', 'e']) {
      putLaunched(api.store, name);
    }
    const first = await get('/workloads?sort=name&limit=2');
    expect(names(first.body)).toEqual(['a', 'b']);
    expect(first.body.total).toBe(5);
    putLaunched(api.store, 'aa');
    api.store.vanish('AgentWorkload', { namespace: 'demo', name: 'b' });
    const cursor = encodeURIComponent(first.body.nextCursor);
    const second = await get(`/workloads?sort=name&limit=2&cursor=${cursor}`);
    expect(names(second.body)).toEqual(['c', 'd']);
    const last = await get(
      `/workloads?sort=name&limit=2&cursor=${encodeURIComponent(
        second.body.nextCursor,
      )}`,
    );
    expect(names(last.body)).toEqual(['e']);
    expect(last.body.nextCursor).toBeUndefined();
  });

  it.each([
    'cursor=nonsense',
    `cursor=${Buffer.from('{"sort":"name","key":"a","id":"b"}').toString(
      'base64url',
    )}`,
    'limit=0',
    'limit=101',
    'state=Sleeping',
    'phase=Rejected',
    'createdSince=yesterday',
    'sort=objective',
    'unknown=1',
  ])('answers 400 to %s', async query => {
    expect((await get(`/workloads?${query}`)).status).toBe(400);
  });

  it('filters, and counts over everything readable', async () => {
    putLaunched(api.store, 'mine', { spec: { objective: 'Compare SHOES' } });
    putLaunched(api.store, 'failed', {
      status: { phase: 'Failed', finishedAt: '2026-11-23T11:00:00Z' },
    });
    putLaunched(api.store, 'old', {
      status: { phase: 'Failed', finishedAt: '2026-11-20T11:00:00Z' },
    });
    putWaiting(api.store);
    const list = async (query: string, who?: string) => {
      const { body } = await get(`/workloads?sort=name&${query}`, who);
      return names(body);
    };
    expect(await list('state=Failed&state=Pending')).toEqual([
      'failed',
      'mine',
      'old',
    ]);
    expect(await list('state=Failed')).toEqual(['failed', 'old']);
    expect(await list('q=shoes')).toEqual(['mine']);
    expect(await list('q=COMPET')).toEqual(['competitors']);
    expect(await list('waitingForMe=true')).toEqual(['competitors']);
    expect(await list('waitingForMe=true', as('ada'))).toEqual([]);
    expect(await list('waitingForMe=false')).toEqual([]);
    expect(await list('waitingForMe=false', as('ada'))).toEqual([
      'competitors',
    ]);
    expect(await list('mine=true')).toEqual([]);
    expect(await list('mine=true', as('ada'))).toHaveLength(4);
    expect(await list('cluster=other')).toEqual([]);
    expect(await list('owner=group%3Adefault%2Fmarket-research')).toHaveLength(
      4,
    );
    expect(await list('requester=user%3Adefault%2FAda')).toHaveLength(3);
    expect(await list('pipeline=other')).toEqual([]);
    const launched = (bound: string, time: string) =>
      list(`${bound}=${encodeURIComponent(time)}`);
    const noon = '2026-11-23T12:00:00.000Z';
    expect(await launched('createdSince', noon)).toHaveLength(4);
    expect(await launched('createdUntil', noon)).toHaveLength(4);
    expect(await launched('createdSince', '2026-11-23T13:00:01+01:00')).toEqual(
      [],
    );
    const { body } = await get('/workloads?q=nothing-like-this');
    expect(body).toEqual({
      items: [],
      total: 0,
      waitingGates: 0,
      counts: {
        waitingForMe: 1,
        waiting: 1,
        running: 0,
        paused: 0,
        failed24h: 1,
        failures24h: 1,
      },
    });
  });

  it('shows nobody a gate as theirs in a cluster that another portal holds', async () => {
    putWaiting(api.store);
    api.store.writeProblem = 'another portal holds it';
    const { body } = await get('/workloads');
    expect(body.counts).toMatchObject({ waitingForMe: 0, waiting: 1 });
    expect(body.items[0].gates).toMatchObject([{ waitingForMe: false }]);
  });

  it('knows what is mine however the refs are written', async () => {
    const owner = 'group:default/other';
    putLaunched(api.store, 'requested', { spec: { owner } });
    api.store.put(aWorkload({ spec: { owner: 'User:default/ada' } }));
    const { body } = await get('/workloads?mine=true&sort=name', as('Ada'));
    expect(names(body)).toEqual(['competitors', 'requested']);
  });

  it('finds by their end the failures that it counts, however long they ran', async () => {
    const put = (name: string, finishedAt: string) =>
      putLaunched(api.store, name, {
        metadata: { creationTimestamp: '2026-11-20T10:00:00Z' },
        status: { phase: 'Failed', finishedAt },
      });
    put('long-run', '2026-11-23T11:00:00Z');
    put('long-ago', '2026-11-21T11:00:00Z');
    putLaunched(api.store, 'running', { status: { phase: 'Running' } });
    const gone = anArchivedAttempt(api.store);
    const finishedAt = '2026-11-23T11:00:00Z';
    await history.upsert({ ...gone, name: 'gone', finishedAt });
    await history.upsert({
      ...gone,
      workloadUid: 'older',
      finishedAt: '2026-11-21T11:00:00Z',
    });
    const lastDay = 'finishedSince=2026-11-22T12%3A10%3A00Z';
    const { body } = await get(`/workloads?${lastDay}`);
    expect(names(body)).toEqual(['long-run']);
    expect(body.counts.failed24h).toBe(1);
    expect(
      names((await get(`/workloads?archived=true&${lastDay}`)).body),
    ).toEqual(['gone']);
  });

  it('does not call a run failed that its gate rejected', async () => {
    const finishedAt = '2026-11-23T11:00:00Z';
    putLaunched(api.store, 'crashed', {
      status: { phase: 'Failed', finishedAt },
    });
    putLaunched(api.store, 'rejected', {
      status: {
        phase: 'Failed',
        finishedAt,
        conditions: [
          {
            type: 'Succeeded',
            status: 'False',
            reason: 'GateRejected',
            message: 'Gate suspend-gate: a shop is missing',
            lastTransitionTime: finishedAt,
          },
        ],
      },
    });
    const { body } = await get('/workloads?state=Rejected');
    expect(names(body)).toEqual(['rejected']);
    expect(body.items[0]).toMatchObject({ phase: 'Failed', state: 'Rejected' });
    expect(body.counts.failed24h).toBe(1);
    const list = async (query: string) =>
      names((await get(`/workloads?sort=name&${query}`)).body);
    expect(await list('state=Failed')).toEqual(['crashed']);
    expect(await list('phase=Failed')).toEqual(['crashed', 'rejected']);
    expect(await list('phase=Failed&state=Rejected')).toEqual(['rejected']);
    expect(await list('phase=Completed&state=Rejected')).toEqual([]);
  });

  it('tells a run that a person stopped from a failed one, now and in the archive', async () => {
    const finishedAt = '2026-11-23T11:00:00Z';
    const because = (reason: string) => ({
      phase: 'Failed' as const,
      finishedAt,
      conditions: [
        {
          type: 'Succeeded' as const,
          status: 'False' as const,
          reason,
          message: 'why',
          lastTransitionTime: finishedAt,
        },
      ],
    });
    for (const [name, reason] of [
      ['crashed', 'RunFailed'],
      ['stopped', 'Stopped'],
    ] as const) {
      const status = because(reason);
      putLaunched(api.store, name, { status });
      await history.upsert({
        ...anArchivedAttempt(api.store),
        workloadUid: name,
        name,
        phase: 'Failed',
        finishedAt,
        status,
      });
    }
    for (const where of ['archived=false', 'archived=true']) {
      const list = async (query: string) =>
        (await get(`/workloads?sort=name&${where}&${query}`)).body;
      expect(names(await list('state=Failed'))).toEqual(['crashed', 'stopped']);
      expect(names(await list('shown=Failed'))).toEqual(['crashed']);
      const stopped = await list('shown=Stopped&shown=Expired');
      expect(stopped.items).toMatchObject([
        { name: 'stopped', state: 'Failed', standing: 'Stopped' },
      ]);
      expect(stopped.counts).toMatchObject({ failed24h: 2, failures24h: 1 });
    }
  });

  it.each([
    ['owner', ['nobodys', 'ours', 'theirs']],
    ['-owner', ['theirs', 'ours', 'nobodys']],
    ['pipeline', ['theirs', 'nobodys', 'ours']],
  ])('sorts by %s, page by page', async (sort, want) => {
    const put = (name: string, owner: string | undefined, pipeline: string) => {
      const workflowTemplateRef = { name: pipeline };
      const orchestration = { type: 'argo' as const, workflowTemplateRef };
      putLaunched(api.store, name, { spec: { owner, orchestration } });
    };
    put('ours', 'group:default/A', 'z');
    put('theirs', 'group:default/b', 'x');
    put('nobodys', undefined, 'y');
    const found: string[] = [];
    for (let cursor = ''; found.length < 3;) {
      const { body } = await get(`/workloads?limit=1&sort=${sort}${cursor}`);
      found.push(...names(body));
      cursor = `&cursor=${encodeURIComponent(body.nextCursor)}`;
    }
    expect(found).toEqual(want);
  });

  it.each(['deadline', '-deadline'])(
    'sorted by %s, runs without a gate come last',
    async sort => {
      putLaunched(api.store, 'a-plain-run');
      putWaiting(api.store);
      const { body } = await get(`/workloads?sort=${sort}`);
      expect(names(body)).toEqual(['competitors', 'a-plain-run']);
    },
  );

  it('caps the total of the archive on request, and still pages through all of it', async () => {
    for (const name of ['a', 'b', 'c'])
      await history.upsert({
        ...anArchivedAttempt(api.store),
        name,
        workloadUid: name,
      });
    const list = async (query: string) =>
      (await get(`/workloads?archived=true&sort=name&limit=2${query}`)).body;
    for (const query of ['', '&maxTotal=3']) {
      const { total, totalCapped } = await list(query);
      expect([total, totalCapped]).toEqual([3, undefined]);
    }
    const first = await list('&maxTotal=1');
    const second = await list(`&maxTotal=1&cursor=${first.nextCursor}`);
    expect([...names(first), ...names(second)]).toEqual(['a', 'b', 'c']);
    expect(second).toMatchObject({ total: 1, totalCapped: true });
  });

  it('finds nothing in the archive that waits for others', async () => {
    await history.upsert(anArchivedAttempt(api.store));
    const { body } = await get('/workloads?archived=true&waitingForMe=false');
    expect(names(body)).toEqual([]);
  });

  it('says what its lists can be filtered by, out of what the caller may read', async () => {
    putLaunched(api.store, 'a');
    putLaunched(api.store, 'b');
    putLaunched(api.store, 'secret', { spec: { owner: 'group:default/boss' } });
    const gone = anArchivedAttempt(api.store);
    await history.upsert({ ...gone, namespace: 'old' });
    const running = { phase: 'Running', ended: false } as const;
    await history.upsert({
      ...gone,
      ...running,
      workloadUid: 'running',
      namespace: 'busy',
    });
    api.decisions['agentworkload.read'] =
      createAgentWorkloadConditionalDecision(
        agentWorkloadReadPermission,
        agentWorkloadConditions.isOwner({
          owners: ['group:default/market-research'],
        }),
      );
    const values = {
      clusters: ['embedded'],
      namespaces: ['demo'],
      owners: ['group:default/market-research'],
      pipelines: [{ name: 'visual-analysis-template' }],
    };
    expect((await get('/workloads/filters')).body).toEqual(values);
    expect((await get('/workloads/filters?archived=true')).body).toEqual({
      ...values,
      namespaces: ['old'],
    });
    api.decisions['agentworkload.read'] = DENY;
    await api.forget();
    expect((await get('/workloads/filters')).body.owners).toEqual([]);
  });

  it('shortens a long objective with "…", which the detail has in full', async () => {
    const objective = `Compare prices${' 👟'.repeat(150)} and delete the shop`;
    putLaunched(api.store, 'long', { spec: { objective } });
    putLaunched(api.store, 'short', { spec: { objective: 'x'.repeat(200) } });
    const { body } = await get('/workloads?sort=name');
    const [long, short] = body.items;
    expect([...long.objective]).toHaveLength(200);
    expect(long.objective).toMatch(/^Compare prices 👟.*…$/u);
    expect(short.objective).toBe('x'.repeat(200));
    const detail = await get('/workloads/embedded/demo/long');
    expect(detail.body.objective).toBe(objective);
  });

  it('shows a forged requester as nobody', async () => {
    const workload = putLaunched(api.store, 'forged');
    const annotations = {
      [ANNOTATIONS.requestedBy]: JSON.stringify({
        by: 'user:default/grace',
        at: workload.metadata.creationTimestamp,
        mac: 'f'.repeat(64),
      }),
    };
    api.store.put({
      ...workload,
      metadata: { ...workload.metadata, annotations },
    });
    const { body } = await get('/workloads');
    expect(body.items[0]).not.toHaveProperty('requester');
  });

  it('applies conditions to lists, counts and single reads alike', async () => {
    putLaunched(api.store, 'visible');
    putLaunched(api.store, 'hidden', {
      spec: { owner: 'group:default/other' },
    });
    api.decisions['agentworkload.read'] =
      createAgentWorkloadConditionalDecision(
        agentWorkloadReadPermission,
        agentWorkloadConditions.isOwner({
          owners: ['group:default/market-research'],
        }),
      );
    const { body } = await get('/workloads');
    expect(names(body)).toEqual(['visible']);
    expect(body.total).toBe(1);
    expect((await get('/workloads/embedded/demo/visible')).status).toBe(200);
    const hidden = await get('/workloads/embedded/demo/hidden');
    const missing = await get('/workloads/embedded/demo/missing');
    expect([hidden.status, missing.status]).toEqual([404, 404]);
    expect(hidden.body.error.message.replace('hidden', 'missing')).toBe(
      missing.body.error.message,
    );
  });

  const { isOwner, isRequester, inNamespace } = agentWorkloadConditions;
  it.each([
    [isOwner({ owners: ['group:default/a'] }), ['elsewhere', 'ours', 'hers']],
    [isRequester({ users: ['user:default/ada'] }), ['ours', 'theirs']],
    [inNamespace({ namespaces: ['demo'] }), ['ours', 'theirs', 'hers']],
  ])('judges workloads that are alike one by one: %j', async (only, want) => {
    const ours = putLaunched(api.store, 'ours', {
      spec: { owner: 'group:default/a' },
    });
    putLaunched(api.store, 'theirs', { spec: { owner: 'group:default/b' } });
    const putLike = (name: string, change: object) =>
      api.store.put({
        ...ours,
        metadata: { ...ours.metadata, name, uid: name, ...change },
      });
    putLike('hers', { annotations: {} });
    putLike('elsewhere', { namespace: 'other' });
    expect(names((await get('/workloads')).body)).toHaveLength(4);
    api.decisions['agentworkload.read'] =
      createAgentWorkloadConditionalDecision(agentWorkloadReadPermission, only);
    await api.forget();
    const { body } = await get('/workloads');
    expect(new Set(names(body))).toEqual(new Set(want));
  });

  it('asks anew after some seconds for whom a gate waits', async () => {
    putWaiting(api.store);
    const waiting = async () => {
      const { body } = await get('/workloads');
      return [body.counts.waitingForMe, body.items[0].gates[0].waitingForMe];
    };
    expect(await waiting()).toEqual([1, true]);
    api.decisions['agentworkload.gate.decide'] = DENY;
    await api.forget();
    expect(await waiting()).toEqual([0, false]);
    delete api.decisions['agentworkload.gate.decide'];
    await api.forget();
    expect(await waiting()).toEqual([1, true]);
    await api.clock.advance(60 * 60_000);
    expect(await waiting()).toEqual([0, false]);
  });

  it('shows nothing to whom everything is denied', async () => {
    putLaunched(api.store, 'a');
    await history.upsert(anArchivedAttempt(api.store));
    const totals = async () => [
      (await get('/workloads')).body.total,
      (await get('/workloads?archived=true')).body.total,
    ];
    expect(await totals()).toEqual([1, 1]);
    api.decisions['agentworkload.read'] = DENY;
    await api.forget();
    expect(await totals()).toEqual([0, 0]);
    expect((await get('/workloads')).body.items).toEqual([]);
    expect((await get('/workloads?archived=true')).body.items).toEqual([]);
  });
});

describe('GET /pipelines/activity', () => {
  const PATH =
    '/pipelines/activity?pipelines=embedded/demo/visual-analysis-template,embedded/demo/unused';

  it('merges the live and archived runs that the caller may read', async () => {
    const owner = 'group:default/boss';
    putWaiting(api.store);
    putLaunched(api.store, 'secret', { spec: { owner } });
    putLaunched(api.store, 'failed', { status: { phase: 'Failed' } });
    const gone = {
      ...anArchivedAttempt(api.store),
      startedAt: '2026-11-23T11:30:00Z',
    };
    await history.upsert({ ...gone, owner });
    await history.upsert({ ...gone, workloadUid: 'other', namespace: 'other' });
    for (const day of [1, 2, 3, 4, 5, 6])
      await history.upsert({
        ...gone,
        name: `day-${day}`,
        workloadUid: `uid-${day}`,
        createdAt: `2026-11-0${day}T12:00:00Z`,
      });
    api.decisions['agentworkload.read'] =
      createAgentWorkloadConditionalDecision(
        agentWorkloadReadPermission,
        agentWorkloadConditions.isOwner({
          owners: ['group:default/market-research'],
        }),
      );
    expect((await get(PATH)).body).toMatchObject({
      items: [
        {
          name: 'visual-analysis-template',
          active: [{ state: 'Suspended', count: 1 }],
          lastRuns: [
            { name: 'failed', state: 'Failed' },
            ...[6, 5, 4, 3].map(day => ({
              name: `day-${day}`,
              state: 'Completed',
            })),
          ],
        },
      ],
      restricted: true,
      incomplete: [],
    });
  });

  it('takes at most 30 pipelines', async () => {
    expect((await get(PATH + ',a/b/c'.repeat(28))).status).toBe(200);
    expect((await get(PATH + ',a/b/c'.repeat(29))).status).toBe(400);
  });
});
