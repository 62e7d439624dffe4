import {
  ANNOTATIONS,
  type AgentWorkload,
  type AgentWorkloadSchedule,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError } from '@backstage/errors';
import { hasErrorName } from '../../core/runtime/hasErrorName';
import { sealSchedule } from '../../core/domain/workload/seals/schedule';
import { createWorkloadSeals } from '../../core/domain/workload/seals/WorkloadSeals';
import {
  anEnvironment,
  aSchedule,
  aScheduled,
  aTemplate,
  aWorkload,
  FakeClock,
  InMemoryClusterStore,
  requesterOf,
  TEST_SEALER,
} from '../../testUtils';
import { SETTINGS } from '../../testUtils/reconcilerHarness';
import { reconcileSchedule } from './reconcileSchedule';
import { createTestBackend } from '../../testUtils/createTestBackend';
import type { ScheduleDependencies } from './launchScheduled';

const KEY = { namespace: 'demo', name: 'nightly' };
const ADA = 'user:default/ada';

/** A cluster on 23 November at 06:00:01, with a daily schedule of ada that is due. */
function aCluster(overrides: Parameters<typeof aSchedule>[0] = {}) {
  const clock = new FakeClock('2026-11-23T06:00:01Z');
  const store = new InMemoryClusterStore({ now: () => clock.now() });
  store.put(aTemplate());
  store.put(anEnvironment());
  store.schedules.put(
    sealSchedule(TEST_SEALER, store.clusterUid, aSchedule(overrides), {
      by: ADA,
      at: '2026-11-20T12:00:00Z',
      generation: 1,
      values: [{ digests: [], authors: [ADA] }],
    }),
  );
  const ports: ScheduleDependencies = {
    ...createTestBackend({ clock, connection: { store } }).services,
    store,
    settings: SETTINGS,
  };
  jest.spyOn(ports.approverValidator, 'check').mockResolvedValue([]);
  jest.spyOn(ports.members, 'getOwnershipRefs').mockResolvedValue([ADA]);
  const now = () => {
    const found = store.schedules.cache.get(KEY);
    if (!found) throw new Error('there is no schedule');
    return found;
  };
  return {
    clock,
    store,
    ports,
    now,
    pass: () => reconcileSchedule(ports, KEY),
    launched: () => store.workloads.list().map(({ metadata }) => metadata.name),
    edit: (spec: Partial<AgentWorkloadSchedule['spec']>) =>
      store.schedules.put({ ...now(), spec: { ...now().spec, ...spec } }),
    condition: () => now().status?.conditions?.[0],
  };
}

const TODAY = 'nightly-29923560';

it('launches the workload in the name of the person who made the schedule', async () => {
  const { pass, store, launched, now, condition } = aCluster();
  expect(await pass()).toEqual({ requeueAt: new Date('2026-11-24T06:00:00Z') });
  expect(launched()).toEqual([TODAY]);
  const [workload] = store.workloads.list();
  expect(workload && requesterOf(workload, 1)).toEqual({
    kind: 'known',
    by: ADA,
  });
  expect(now().status?.lastScheduleTime).toBe('2026-11-23T06:00:00Z');
  expect(condition()).toMatchObject({ type: 'Launched', status: 'True' });
  const { length } = store.writes;
  await pass();
  expect(store.writes).toHaveLength(length);
});

it("gives the run the schedule's time zone", async () => {
  const { pass, store } = aCluster({ spec: { timeZone: 'Europe/London' } });
  await pass();
  const [workload] = store.workloads.list();
  expect(workload?.metadata.annotations?.[ANNOTATIONS.timeZone]).toBe(
    'Europe/London',
  );
});

describe('the series of a scheduled workload', () => {
  async function launch() {
    const { pass, store, now } = aCluster();
    await pass();
    const [workload] = store.workloads.list();
    if (!workload) throw new Error('The schedule launched nothing');
    const seriesOf = (one: AgentWorkload) =>
      createWorkloadSeals(TEST_SEALER, store.clusterUid, one).getSeriesId(one);
    return { workload, seriesOf, uid: now().metadata.uid };
  }

  it('is that of the schedule, in every attempt', async () => {
    const { workload, seriesOf, uid } = await launch();
    const again = { ...workload, spec: { ...workload.spec, attempt: 2 } };
    expect(seriesOf(workload)).toBe(`schedule-${uid}`);
    expect(seriesOf(again)).toBe(`schedule-${uid}`);
  });

  it.each<[string, Partial<AgentWorkload['metadata']>, object]>([
    ['only the label', { annotations: {} }, {}],
    [
      'an unreadable annotation',
      { annotations: { [ANNOTATIONS.scheduledBy]: '{' } },
      {},
    ],
    ['another name', { name: 'nightly-29923561' }, {}],
    ['a later creation', { creationTimestamp: '2026-11-23T07:00:00Z' }, {}],
    ['another spec', {}, { objective: 'Something else' }],
  ])('is its own with %s', async (_, metadata, spec) => {
    const { workload, seriesOf } = await launch();
    const copy = {
      ...workload,
      metadata: { ...workload.metadata, ...metadata, uid: 'copy' },
      spec: { ...workload.spec, ...spec },
    };
    expect(seriesOf(copy)).toBe('workload-copy');
  });
});

it('knows no requester after somebody edited its workload in the cluster', async () => {
  const { pass, store, edit, now } = aCluster();
  const spec = { ...now().spec.workloadTemplate.spec, objective: 'Other' };
  edit({ workloadTemplate: { spec } });
  await pass();
  const [workload] = store.workloads.list();
  expect(workload && requesterOf(workload, 1)).toEqual({ kind: 'unknown' });
});

it.each(['createWorkload', 'replaceScheduleStatus'])(
  'launches once and keeps the requester if the portal crashes before %s',
  async crash => {
    const { pass, store, launched, now } = aCluster();
    store.beforeWrite = write => {
      if (write === crash) throw new Error('crash');
    };
    await expect(pass()).rejects.toThrow('crash');
    store.beforeWrite = () => {};
    await pass();
    await pass();
    expect(launched()).toEqual([TODAY]);
    expect(store.writes.filter(name => name === 'createWorkload')).toHaveLength(
      1,
    );
    expect(now().status?.lastScheduleTime).toBe('2026-11-23T06:00:00Z');
    expect(
      store.workloads.list()[0]?.metadata.annotations?.[
        ANNOTATIONS.requestedBy
      ],
    ).toContain(ADA);
  },
);

it('launches once if two replicas look at the same time', async () => {
  const { pass, launched } = aCluster();
  const passes = await Promise.allSettled([pass(), pass()]);
  const failed = passes.filter(
    ended =>
      ended.status === 'rejected' &&
      !hasErrorName(ended.reason, 'ConflictError'),
  );
  expect(failed).toEqual([]);
  expect(launched()).toEqual([TODAY]);
});

it('does not trust an old cache: somebody has just suspended the schedule', async () => {
  const { pass, store, launched, edit } = aCluster();
  const release = store.schedules.cache.hold();
  edit({ suspend: true });
  await pass();
  release();
  expect(launched()).toEqual([]);
});

it('says why a workload can not start, and launches it when it can', async () => {
  const workflowTemplateRef = { name: 'later' };
  const spec = aWorkload({ spec: { orchestration: { workflowTemplateRef } } });
  const { pass, store, launched, condition } = aCluster({
    spec: { workloadTemplate: spec },
  });
  expect(await pass()).toEqual({ requeueAt: new Date('2026-11-23T06:01:01Z') });
  expect(launched()).toEqual([]);
  expect(condition()).toMatchObject({
    status: 'False',
    reason: 'CannotStart',
    message: expect.stringContaining('There is no WorkflowTemplate'),
  });
  store.put(aTemplate({ metadata: { name: 'later' } }));
  await pass();
  expect(launched()).toEqual([TODAY]);
});

it('keeps the cause when a run that could not start is too late', async () => {
  const workflowTemplateRef = { name: 'gone' };
  const workloadTemplate = aWorkload({
    spec: { orchestration: { workflowTemplateRef } },
  });
  const { pass, condition, clock, now } = aCluster({
    spec: { workloadTemplate, startingDeadlineSeconds: 30 },
  });
  await pass();
  await clock.advance(60_000);
  await pass();
  expect(now().status?.lastScheduleTime).toBe('2026-11-23T06:00:00Z');
  expect(condition()?.reason).toBe('CannotStart');
});

it('launches nothing in an environment that is being removed', async () => {
  const { pass, store, launched, condition } = aCluster();
  const { metadata, ...environment } = anEnvironment();
  const annotations = { [ANNOTATIONS.removing]: '2026-11-23T05:00:00Z' };
  store.put({ ...environment, metadata: { ...metadata, annotations } });
  await pass();
  expect(launched()).toEqual([]);
  expect(condition()?.message).toContain('started to remove the environment');
});

it('shows what the API server says about a wrong template', async () => {
  const { pass, store, condition } = aCluster();
  store.createWorkload = async () => {
    throw new InputError('spec.objective: Required value');
  };
  await pass();
  expect(condition()?.message).toContain('spec.objective: Required value');
});

it('writes nothing to a cluster that another portal holds', async () => {
  const { pass, store } = aCluster();
  store.writeProblem = 'another portal holds it';
  await pass();
  expect(store.writes).toEqual([]);
});

it('stops the last run, and launches the next one when it has ended', async () => {
  const { pass, store, launched } = aCluster({
    spec: { concurrencyPolicy: 'Replace' },
  });
  const before = store.put(aScheduled('2026-11-22T06:00:00Z', 'Running'));
  await pass();
  const stopping = store.workloads.get(before.metadata);
  expect(stopping?.status?.stopRequest).toMatchObject({
    strategy: 'Stop',
    by: 'the schedule nightly',
  });
  const { length } = store.writes;
  await pass();
  expect(store.writes).toHaveLength(length);
  expect(launched()).not.toContain(TODAY);
  store.put({ ...before, status: { phase: 'Failed' } });
  await pass();
  expect(launched()).toContain(TODAY);
});

it('says that the name of a workload is taken by something else', async () => {
  const { pass, store, condition, now } = aCluster();
  const other = aScheduled('2026-11-23T06:00:00Z', 'Running');
  store.put({ ...other, metadata: { ...other.metadata, labels: {} } });
  await pass();
  expect(condition()).toMatchObject({ status: 'False', reason: 'NameTaken' });
  expect(now().status?.lastScheduleTime).toBe('2026-11-23T06:00:00Z');
});

it('removes old workloads', async () => {
  const { pass, launched, store } = aCluster({
    spec: { successfulWorkloadsHistoryLimit: 1 },
    status: { lastScheduleTime: '2026-11-22T06:00:00Z' },
  });
  for (const day of ['20', '21', '22'])
    store.put(aScheduled(`2026-11-${day}T06:00:00Z`, 'Completed'));
  await pass();
  expect(launched()).toHaveLength(2);
});
