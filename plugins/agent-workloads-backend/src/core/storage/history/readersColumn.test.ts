import { resolvePackagePath } from '@backstage/backend-plugin-api';
import { TestDatabases } from '@backstage/backend-test-utils';
import type { Knex } from 'knex';
import { aPastGate } from '../../../features/policies/__testUtils__/pastGates';
import { aGate } from '../../../testUtils';
import { GateEvaluationStore } from '../../policy/GateEvaluationStore';
import { DatabaseHistory } from './DatabaseHistory';
import { migrate } from './migrate';
import { parseReadersColumn } from './readersColumn';
import type { AttemptRecord } from './records';

const MIGRATION = {
  name: '20270142_run_readers.js',
  directory: resolvePackagePath(
    '@agent-workloads/backstage-plugin-agent-workloads-backend',
    'migrations',
  ),
};
const [ADA, RISK, LEGAL] = [
  'user:default/ada',
  'group:default/risk',
  'group:default/legal',
];

function anAttempt(
  name: string,
  approvers: string[],
  more: Partial<AttemptRecord> = {},
): AttemptRecord {
  const gate = aGate();
  return {
    cluster: 'embedded',
    clusterUid: 'c1',
    workloadUid: name,
    attempt: 1,
    namespace: 'demo',
    name,
    requester: ADA,
    pipeline: { name: 'refunds', kind: 'WorkflowTemplate' },
    phase: 'Completed',
    ended: true,
    createdAt: '2026-11-23T12:00:00Z',
    jobId: name,
    prefix: 'runs',
    spec: {
      objective: '',
      orchestration: { workflowTemplateRef: { name: 'refunds' } },
    },
    status: { gates: [{ ...gate, terms: { ...gate.terms, approvers } }] },
    nodes: [],
    artifacts: [],
    ...more,
  };
}

const REQUEST_SPEC = {
  objective: '',
  orchestration: {
    workflowTemplateRef: { name: 'approvals' },
    parameters: { portal_request: 'a' },
  },
};

async function readColumns(db: Knex, table: string, columns: string[]) {
  const rows = await db(table)
    .select(...columns, 'readers', 'private_kind')
    .orderBy(columns);
  return rows.map(row => ({
    ...row,
    readers: parseReadersColumn(row.readers).sort(),
  }));
}

const databases = TestDatabases.create({ ids: ['SQLITE_3', 'POSTGRES_18'] });

describe.each(databases.eachSupportedId())(
  'the readers of a run, in %s',
  id => {
    let db: Knex;
    let history: DatabaseHistory;
    beforeEach(async () => {
      db = await databases.init(id);
      await migrate(db);
      history = new DatabaseHistory(db);
    });

    const listNames = async (reader: string) =>
      (
        await history.list({ filter: { readers: [reader] }, limit: 10 })
      ).items.map(({ name }) => name);

    it('include those of earlier terms, however often the attempt is written', async () => {
      for (const approvers of [[RISK], [LEGAL], [LEGAL], [], [RISK]])
        await history.upsert(anAttempt('run', approvers));
      expect([await listNames(RISK), await listNames(LEGAL)]).toEqual([
        ['run'],
        ['run'],
      ]);
      expect(await db('attempts').pluck('readers')).toEqual([
        ` ${RISK}  ${LEGAL} `,
      ]);
    });

    it('are the same for all attempts', async () => {
      await history.upsert(anAttempt('run', [RISK]));
      await history.upsert(anAttempt('run', [LEGAL], { attempt: 2 }));
      const records = await history.listAttempts({
        clusterUid: 'c1',
        workloadUid: 'run',
      });
      expect(records.map(({ readers }) => readers)).toEqual([
        [RISK, `requester:${ADA}`],
        [LEGAL, `requester:${ADA}`],
      ]);
      expect(await listNames(RISK)).toEqual(['run']);
      expect(await listNames('group:default/ris')).toEqual([]);
    });

    it('are the same after the migration of stored runs as for new ones', async () => {
      const trace = {
        nodes: {},
        steps: [],
        unreadArtifacts: [],
        isConnected: true as const,
      };
      const records = [
        anAttempt('again', ['Group:default/Risk']),
        anAttempt('again', [LEGAL], {
          attempt: 2,
          requester: 'user:default/Grace',
        }),
        anAttempt('connected', [RISK], { trace }),
        anAttempt('request', [LEGAL], { spec: REQUEST_SPEC }),
        ...Array.from({ length: 250 }, (_, index) =>
          anAttempt(`run-${index}`, index % 2 ? [RISK] : []),
        ),
      ];
      for (const record of records) await history.upsert(record);
      const gate = aPastGate({
        name: 'approval-0123456789abcdef',
        at: '2026-11-23T12:00:00Z',
        by: ADA,
        actions: [],
      });
      await new GateEvaluationStore(db).add(
        'c1',
        { namespace: 'demo', pipeline: 'refunds' },
        gate,
      );
      const read = async () => [
        await readColumns(db, 'attempts', ['name', 'attempt']),
        await readColumns(db, 'gate_cases', ['owner', 'requester']),
      ];
      const written = await read();
      await db.migrate.down(MIGRATION);
      await db.migrate.up(MIGRATION);
      expect(await read()).toEqual(written);
      expect(written[1]).toMatchObject([
        { readers: expect.arrayContaining([ADA]), private_kind: 'request' },
      ]);
    });

    it('include the service that made a stored request', async () => {
      const callers = { known: 'service ci', unknown: null };
      for (const [name, caller] of Object.entries(callers)) {
        await history.upsert(
          anAttempt(name, [], { spec: REQUEST_SPEC, requester: undefined }),
        );
        await db('requests').insert({
          id: name,
          workload_uid: name,
          caller,
          cluster: 'embedded',
          namespace: 'demo',
          call_digest: '',
          content: '',
          created_at: '',
        });
      }
      await db.migrate.down(MIGRATION);
      await db.migrate.up(MIGRATION);
      expect([
        await listNames('service:ci'),
        await listNames('service:*'),
      ]).toEqual([['known'], ['unknown']]);
    });
  },
);
