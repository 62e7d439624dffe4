import { resolvePackagePath } from '@backstage/backend-plugin-api';
import { setUpJobs } from './__testUtils__/setUpJobs';

jest.setTimeout(60_000);

const directory = resolvePackagePath(
  '@agent-workloads/backstage-plugin-agent-workloads-backend',
  'migrations',
);

it('repeats nothing that 0.7.0 has reported, and sends what it had not', async () => {
  const { api, putCron, putRun, pass, now, listSent } = await setUpJobs();
  const { db } = api.services;
  const migration = require(`${directory}/20270138_jobs.js`);
  const later = require(`${directory}/20270147_job_subjects.js`);
  await later.down(db);
  await migration.down(db);
  await db.raw(
    'create table run_series (cluster_uid, namespace, series, workload_uid, attempt, finished_at, is_failing, notified_failing, notified_at)',
  );
  const row = (series: string, isFailing: boolean, wasTold: boolean) => ({
    cluster_uid: api.store.clusterUid,
    namespace: 'demo',
    series,
    workload_uid: 'run',
    attempt: 1,
    finished_at: now(),
    is_failing: isFailing,
    notified_failing: wasTold,
    notified_at: wasTold ? '2026-11-01T00:00:00.000Z' : '',
  });
  await db('run_series').insert([
    row('CronWorkflow/backup/0123456789ab', true, true),
    {
      ...row('CronWorkflow/backup/previous', false, true),
      finished_at: '2026-10-01T00:00:00Z',
    },
    { ...row('CronWorkflow/typo', true, true), workload_uid: '' },
    row('CronWorkflow/fixed', false, true),
    row('WorkflowTemplate/import', true, false),
  ]);
  putRun('reported', { phase: 'Failed' });
  putCron({ timezone: 'Europe/Berln' }, {}, { name: 'typo' });
  await migration.up(db);
  await later.up(db);
  await pass(1, 1, 2 * 24 * 60);
  expect(listSent().map(text => text.split('. ')[0])).toEqual([
    'Failing: import in demo',
    'Recovered: fixed in demo',
  ]);
});

it.each([
  [undefined, 'Failing'],
  ['9999', 'Healthy'],
])(
  'keeps the failure of a template that 0.8.0 saw repaired at %s',
  async (repairedAt, state) => {
    const { api, now, getJob } = await setUpJobs();
    const { db } = api.services;
    const migration = require(`${directory}/20270147_job_subjects.js`);
    await migration.down(db);
    const failure = { at: now(), run: 'a' };
    const results = { failureCount: 1, failure, succeededAt: '9', repairedAt };
    await db('jobs').insert({
      cluster_uid: api.store.clusterUid,
      namespace: 'demo',
      kind: 'Template',
      name: 'backup',
      results: JSON.stringify(results),
      has_failed: true,
      updated_at: new Date().toISOString(),
    });
    await migration.up(db);
    expect((await getJob('Template')).state).toBe(state);
  },
);
