import { resolvePackagePath } from '@backstage/backend-plugin-api';
import { needsReview } from '../domain/rules/origins';
import { createMigratedDatabases } from '../storage/__testUtils__/createMigratedDatabases';
import { PolicyChangeStore } from './PolicyChangeStore';

const { up } = require(
  resolvePackagePath(
    '@agent-workloads/backstage-plugin-agent-workloads-backend',
    'migrations/20270143_flag_unchecked_policies.js',
  ),
);

const databases = createMigratedDatabases();
const at = '2026-11-01T00:00:00Z';

describe.each([
  ['SQLITE_3', ''],
  ['POSTGRES_18', ' @exhaustive'],
] as const)('the migration on %s%s', (id, _tag) => {
  it('flags the rules that were unchecked or flagged, and no others', async () => {
    const knex = await databases.init(id);
    const key = { namespace: 'demo', pipeline: 'pay' };
    const gates = [{ workload: 'w', attempt: 1, nodeId: 'gate', at }];
    const stored = {
      unchecked: {},
      keptButUnchecked: { gates, isReviewed: true },
      failed: { commandCheck: 'failed', isReviewed: false },
      suggested: { commandCheck: 'passed', gates },
      failedAndKept: { commandCheck: 'failed', isReviewed: true },
      fromForm: { commandCheck: 'passed', gates, isReviewed: true },
      byHand: { commandCheck: 'passed' },
    };
    const changes = new PolicyChangeStore(knex);
    await changes.add(
      'cluster',
      key,
      { at, author: 'ada', revision: '', policy: '' },
      Object.fromEntries(
        Object.entries(stored).map(([name, origin]) => [
          name,
          { people: ['ada'], since: at, ...origin },
        ]),
      ),
    );
    await up(knex);
    const { origins = {} } = (await changes.getLatest('cluster', key)) ?? {};
    expect(origins).toMatchObject({
      unchecked: { people: ['ada'], since: at },
    });
    expect(
      Object.keys(stored).filter(name => needsReview(origins[name])),
    ).toEqual(['unchecked', 'keptButUnchecked', 'failed', 'suggested']);
  });

  it('flags the rule of a waiting request that was not checked', async () => {
    const knex = await databases.init(id);
    const toRow = (name: string, rule: object) => ({
      id: name,
      at,
      request: JSON.stringify({ rule, by: 'ada' }),
    });
    const checked = toRow('checked', { commandCheck: 'passed' });
    await knex('rule_requests').insert([checked, toRow('old', {})]);
    await up(knex);
    expect(await knex('rule_requests').orderBy('id')).toEqual([
      checked,
      toRow('old', { isReviewed: false }),
    ]);
  });

  it('holds a settled policy only if 0.3.0 checked it last, and it uses json.marshal', async () => {
    const knex = await databases.init(id);
    const rows = [
      { pipeline: 'unchecked', check_version: 1, policy: 'json.marshal(x)' },
      { pipeline: 'checked', check_version: 2, policy: 'json.marshal(x)' },
      { pipeline: 'other', check_version: 1, policy: 'count(x)' },
    ];
    const settled = { scope: 'demo', digest: '', at, state: 'settled' };
    await knex('legacy_policies').insert(
      rows.map(row => ({ ...settled, ...row })),
    );
    await up(knex);
    expect(
      await knex('legacy_policies').where({ state: 'open' }).pluck('pipeline'),
    ).toEqual(['unchecked']);
  });
});
