import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { startCronController } from '../../../src/argo/cron/startCronController';
import { KINDS, openObjectStore, type ObjectStore } from '../../../src/store';

const REF = { namespace: 'lab', name: 'report' };
const MINUTE = 60_000;
let dir: string;
let store: ObjectStore;
let stop: () => Promise<void>;

beforeEach(async () => {
  vi.useFakeTimers({
    now: new Date('2027-01-04T09:59:00Z'),
    toFake: ['Date', 'setTimeout', 'clearTimeout'],
  });
  dir = await mkdtemp(join(tmpdir(), 'argo-cron-'));
  store = await openObjectStore({ dir });
  stop = startCronController(store);
});

afterEach(async () => {
  await stop();
  await store.close();
  vi.useRealTimers();
  await rm(dir, { recursive: true });
});

async function pass(ms: number) {
  for (let left = ms; left >= 0; left -= 10_000) {
    for (let turn = 0; turn < 10; turn += 1) await nextTurn();
    if (left > 0) vi.advanceTimersByTime(10_000);
  }
}

const create = (spec: object = {}) =>
  store.create(KINDS.CronWorkflow, {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'CronWorkflow',
    metadata: REF,
    spec: {
      schedules: ['0 * * * *'],
      workflowSpec: { entrypoint: 'main' },
      ...spec,
    },
  });
const listRuns = () => store.list(KINDS.Workflow).items;
const readStatus = () => store.get(KINDS.CronWorkflow, REF)?.status;
const finishRuns = () =>
  Promise.all(
    listRuns().map(({ metadata }) =>
      store.mutate(KINDS.Workflow, metadata, run => {
        run.status = { phase: 'Succeeded' };
      }),
    ),
  );

it('starts one run at the scheduled time, and none because of a restart', async () => {
  const { metadata } = await create();
  await pass(MINUTE);
  expect(listRuns()).toMatchObject([
    {
      metadata: {
        name: 'report-1799056800',
        labels: { 'workflows.argoproj.io/cron-workflow': 'report' },
        annotations: {
          'workflows.argoproj.io/scheduled-time': '2027-01-04T10:00:00Z',
        },
        ownerReferences: [{ kind: 'CronWorkflow', uid: metadata.uid }],
      },
      spec: { entrypoint: 'main' },
    },
  ]);
  expect(readStatus()).toMatchObject({
    active: [{ name: 'report-1799056800' }],
    lastScheduledTime: '2027-01-04T10:00:00Z',
  });

  for (const time of ['10:00:05', '12:59:00']) {
    await stop();
    vi.setSystemTime(new Date(`2027-01-04T${time}Z`));
    stop = startCronController(store);
    await pass(0);
  }
  // The machine sleeps over a scheduled time.
  vi.setSystemTime(new Date('2027-01-04T13:50:00Z'));
  await pass(MINUTE);
  expect(listRuns()).toHaveLength(1);
});

it('skips a time while a run is active, and keeps only its history limit', async () => {
  await create({ schedules: ['* * * * *'], concurrencyPolicy: 'Forbid' });
  await pass(2 * MINUTE);
  await finishRuns();
  await pass(0);
  expect(listRuns()).toHaveLength(1);
  for (let run = 0; run < 4; run += 1) {
    await pass(MINUTE);
    await finishRuns();
  }
  await pass(0);
  expect(listRuns()).toHaveLength(3);
  expect(readStatus()).toMatchObject({ active: [] });
});

it('keeps the runs that ended last, whatever their names', async () => {
  const { apiVersion, kind, metadata } = await create({
    successfulJobsHistoryLimit: 1,
  });
  for (const [minute, name] of ['report-manual', 'report-1'].entries()) {
    const run = await store.create(KINDS.Workflow, {
      apiVersion,
      kind: 'Workflow',
      metadata: {
        ...REF,
        name,
        labels: { 'workflows.argoproj.io/cron-workflow': REF.name },
        ownerReferences: [
          { apiVersion, kind, name: REF.name, uid: metadata.uid ?? '' },
        ],
      },
    });
    await store.mutate(KINDS.Workflow, run.metadata, draft => {
      draft.status = {
        phase: 'Succeeded',
        finishedAt: `2027-01-04T09:0${minute}:00Z`,
      };
    });
  }
  await pass(0);
  expect(listRuns()).toMatchObject([{ metadata: { name: 'report-1' } }]);
});

it('starts nothing while it is suspended, or when it is resumed', async () => {
  await create({ suspend: true });
  await pass(MINUTE + 10_000);
  await store.mutate(KINDS.CronWorkflow, REF, cron => {
    cron.spec = { ...Object(cron.spec), suspend: false };
  });
  await pass(MINUTE);
  expect(listRuns()).toEqual([]);
});

it.each([
  [{ when: '{{= true }}' }, 'spec.when is not supported'],
  [{ stopStrategy: { expression: 'true' } }, 'stopStrategy is not supported'],
  [{ concurrencyPolicy: 'Replace' }, 'Replace is not supported'],
  [{ schedules: ['@every 1m'] }, '"@every 1m" is not supported'],
  [{ timezone: 'Mars' }, 'no time zone "Mars"'],
  [{ workflowSpec: { workflowTemplateRef: { name: 'x' } } }, 'x was not found'],
])('says why it starts nothing with %j', async (spec, text) => {
  await create(spec);
  await pass(MINUTE);
  expect(listRuns()).toEqual([]);
  expect(readStatus()).toMatchObject({
    conditions: [{ type: 'SpecError', message: expect.stringContaining(text) }],
  });
});
