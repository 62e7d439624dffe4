import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getScheduledWorkloadName } from '../../core/domain/workload/launch/scheduledNames';
import { anArchivedAttempt } from '../../core/wiring/__testUtils__/anArchivedAttempt';
import { anEnvironment, aTemplate, aWorkload } from '../../testUtils';
import { aSchedule } from '../../testUtils/aSchedule';
import { findPreviousScheduledRun } from '../notifications/findPreviousScheduledRun';
import { setUpJobs } from './__testUtils__/setUpJobs';

type Jobs = Awaited<ReturnType<typeof setUpJobs>>;
const PLACE = 'cluster=embedded&namespace=demo';

/** Lets a minute pass, because nobody is notified of a run that had ended when the backend started. */
async function setUpConnected() {
  const jobs = await setUpJobs();
  await jobs.pass();
  return jobs;
}

/** Replaces an object with a new one of its name, a minute later, as kubectl or GitOps would. */
async function createAgain(
  { api, now }: Jobs,
  object: { metadata: object } | undefined,
) {
  await api.clock.jump(60_000);
  const metadata = {
    ...object?.metadata,
    uid: now(),
    creationTimestamp: now(),
  };
  api.store.put({ ...object, metadata } as never);
}

/** How many runs the cluster and History have for a page about the object, and how many History has under its name. */
async function countRuns({ get }: Jobs, filter: string) {
  const count = async (query: string) =>
    (await get(`/workloads?${PLACE}&${filter}&${query}`)).total;
  return {
    live: await count('sinceCreation=true'),
    archived: await count('sinceCreation=true&archived=true'),
    byName: await count('archived=true'),
  };
}

const listScopes = ({ send }: Jobs): string[] =>
  send.mock.calls.map(([{ payload }]) => payload.scope);

it('gives a CronWorkflow neither the runs nor the notification of a deleted one', async () => {
  const jobs = await setUpConnected();
  jobs.putCron({});
  jobs.putRun('old', { phase: 'Failed' });
  await jobs.pass();
  await createAgain(jobs, jobs.api.store.cronWorkflows.list()[0]);
  await jobs.pass();
  expect(await jobs.getJob()).toMatchObject({
    state: 'NoResult',
    lastRuns: [],
  });
  expect(await countRuns(jobs, 'cronWorkflow=backup')).toEqual({
    live: 0,
    archived: 0,
    byName: 1,
  });

  jobs.putRun('failed', { phase: 'Failed' });
  await jobs.pass(1, 61);
  jobs.putRun('fixed', { phase: 'Succeeded' });
  await jobs.pass();
  expect((await jobs.getJob()).lastRuns).toHaveLength(2);
  const [old, failing, recovered] = listScopes(jobs);
  expect(failing).not.toBe(old);
  expect(recovered).toBe(failing);
});

it('gives a pipeline neither the results nor the alerts of a deleted one', async () => {
  const jobs = await setUpConnected();
  const template = aTemplate({ metadata: { name: 'backup' } });
  const fail = async (name: string, day: string) => {
    const spec = { arguments: { parameters: [{ name: 'day', value: day }] } };
    jobs.putRun(name, { phase: 'Failed', isEvent: true, spec });
    await jobs.pass();
  };
  const listActivity = async () =>
    (await jobs.get('/pipelines/activity?pipelines=embedded/demo/backup'))
      .items;
  jobs.api.store.put(template);
  await fail('old', 'Monday');
  expect((await jobs.getJob('Template')).state).toBe('Failing');
  expect(await listActivity()).toHaveLength(1);

  await createAgain(jobs, template);
  await jobs.pass();
  expect((await jobs.getJob('Template')).state).toBe('NoResult');
  expect(await listActivity()).toEqual([]);
  expect(await countRuns(jobs, 'pipeline=backup')).toEqual({
    live: 0,
    archived: 0,
    byName: 1,
  });

  await fail('new', 'Tuesday');
  expect((await jobs.getJob('Template')).unrepairedRuns).toMatchObject([
    { name: expect.stringMatching(/^new-/) },
  ]);
  expect(new Set(listScopes(jobs)).size).toBe(2);
});

it('gives a schedule none of the runs of a deleted one', async () => {
  const jobs = await setUpJobs(null);
  const { store, services } = jobs.api;
  const toName = (day: number) =>
    getScheduledWorkloadName('nightly', new Date(`2026-11-${day}T06:00Z`));
  const failed = {
    ...anArchivedAttempt(store),
    name: toName(21),
    schedule: 'nightly',
    phase: 'Failed' as const,
  };
  await services.history.upsert(failed);
  store.put(
    aWorkload({
      metadata: { name: toName(22), labels: { [LABELS.schedule]: 'nightly' } },
      status: { phase: 'Completed', attempt: 1 },
    }),
  );
  store.schedules.put(aSchedule());
  const getSchedule = () => jobs.get('/schedules/embedded/demo/nightly');
  const getJob = () => jobs.get('/jobs/embedded/demo/Schedule/nightly');
  expect((await getJob()).lastRuns).toHaveLength(2);

  await jobs.api.clock.jump(60_000);
  store.schedules.put(
    aSchedule({ metadata: { uid: 'new', creationTimestamp: jobs.now() } }),
  );
  expect(await getSchedule()).not.toHaveProperty('lastRun');
  expect((await getJob()).lastRuns).toEqual([]);
  expect(await countRuns(jobs, 'schedule=nightly')).toEqual({
    live: 0,
    archived: 0,
    byName: 1,
  });
  // Its first failure is news, and its first success is no recovery.
  const first = { ...failed, name: toName(24), createdAt: jobs.now() };
  expect(
    await findPreviousScheduledRun(first, services.history, store),
  ).toEqual({ before: undefined });
});

it("shows none of a removed environment's runs on the cards of a new one", async () => {
  const jobs = await setUpJobs(null);
  const { store, services } = jobs.api;
  const annotations = { 'agent-workloads.io/system': 'sales' };
  const { metadata, ...configMap } = anEnvironment();
  const environment = { ...configMap, metadata: { ...metadata, annotations } };
  store.put(environment);
  store.put(aTemplate());
  await services.history.upsert({
    ...anArchivedAttempt(store),
    startedAt: jobs.now(),
  });
  const countOnCards = () =>
    Promise.all(
      [
        `entityRef=resource:default/demo&${PLACE}`,
        `entityRef=resource:default/analysis&${PLACE}&pipeline=visual-analysis-template`,
        'entityRef=system:default/sales',
      ].map(
        async query =>
          (await jobs.get(`/workloads/by-entity?${query}`)).items.length,
      ),
    );
  expect(await countOnCards()).toEqual([1, 1, 1]);
  await createAgain(jobs, environment);
  expect(await countOnCards()).toEqual([0, 0, 0]);
  store.put(aWorkload({ metadata: { creationTimestamp: jobs.now() } }));
  expect(await countOnCards()).toEqual([1, 1, 1]);
});
