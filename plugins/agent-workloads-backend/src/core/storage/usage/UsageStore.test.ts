import { TestDatabases } from '@backstage/backend-test-utils';
import { DatabaseHistory } from '../history/DatabaseHistory';
import { migrate } from '../history/migrate';
import { anArchivedAttempt } from '../../wiring/__testUtils__/anArchivedAttempt';
import { InMemoryClusterStore } from '../../../testUtils';
import { UsageStore, type StepRecord } from './UsageStore';

const databases = TestDatabases.create({ ids: ['SQLITE_3', 'POSTGRES_18'] });
const NOW = new Date('2026-03-10T10:00:00Z');
const pipeline = { cluster: 'main', namespace: 'shop', pipeline: 'review' };
const scope = { ...pipeline, owner: 'group:default/a', day: '2026-03-10' };
const NOTHING = { calls: 0, inputTokens: 0, outputTokens: 0, costUsd: 0 };

const aStep = (changes: Partial<StepRecord> = {}): StepRecord => ({
  workloadUid: 'uid-1',
  workloadName: 'one',
  attempt: 1,
  nodeId: 'pod-1',
  step: 'analyze',
  hasFailed: false,
  scope: { ...scope, requester: 'user:default/ada' },
  state: 'final',
  usage: { calls: 2, inputTokens: 3e9, outputTokens: 10, costUsd: 0.1 },
  ...changes,
});

describe.each(databases.eachSupportedId())('UsageStore, %s', id => {
  async function open() {
    const db = await databases.init(id);
    await migrate(db);
    return { db, store: new UsageStore(db) };
  }

  it('counts a step once, however many replicas save it', async () => {
    const { store } = await open();
    const usage = { ...NOTHING, problem: 'Not read yet.' };
    const unread = aStep({ state: 'unread', usage });
    await store.save(unread, NOW);
    await store.save(unread, NOW);
    expect(await store.listUnread('main')).toEqual([unread]);
    expect(await store.getMonth(pipeline, '2026-03')).toEqual({
      ...NOTHING,
      isLowerBound: true,
    });
    const saved = await Promise.all(
      [1, 2, 3].map(() => store.save(aStep(), NOW)),
    );
    expect(saved.filter(Boolean)).toHaveLength(1);
    expect(await store.save(unread, NOW)).toBe(false);
    expect(await store.listDays('2026-03-10', '2026-03-10')).toEqual([
      { ...scope, ...aStep().usage, isLowerBound: false },
    ]);
  });

  it('adds up the requesters that a filter allows', async () => {
    const { store } = await open();
    for (const requester of ['a', 'b', 'c'])
      await store.save(
        aStep({ nodeId: requester, scope: { ...scope, requester } }),
        NOW,
      );
    const filter = { column: 'requester', values: ['a', 'b'] } as const;
    expect(
      await store.listDays(
        scope.day,
        scope.day,
        {},
        { filter, timeZone: 'UTC' },
      ),
    ).toEqual([expect.objectContaining({ calls: 4, costUsd: 0.2 })]);
  });

  it('keeps the sum of a month when steps are pruned, and keeps the steps of archived attempts', async () => {
    const { db, store } = await open();
    const record = anArchivedAttempt(new InMemoryClusterStore());
    const history = await DatabaseHistory.create({ getClient: async () => db });
    await history.upsert(record);
    const others = [
      { owner: '', day: '2026-03-31' },
      { day: '2026-03-01' },
      { day: '2026-04-01' },
      { pipeline: 'other' },
    ];
    for (const [index, other] of others.entries())
      await store.save(
        aStep({
          nodeId: `pod-${index}`,
          scope: { ...aStep().scope, ...other },
        }),
        NOW,
      );
    const { workloadUid, attempt } = record;
    await store.save(aStep({ workloadUid, attempt }), NOW);
    await store.prune(new Date('2026-03-11'));
    expect(await store.listSteps('uid-1', 1)).toEqual([]);
    expect(await store.listSteps(workloadUid, attempt)).toHaveLength(1);
    expect(await store.getMonth(pipeline, '2026-03')).toEqual({
      calls: 6,
      inputTokens: 9e9,
      outputTokens: 30,
      costUsd: 0.3,
      isLowerBound: false,
    });
  });
});
