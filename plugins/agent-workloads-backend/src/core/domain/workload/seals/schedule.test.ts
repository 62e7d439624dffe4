import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aSchedule, TEST_SEALER } from '../../../../testUtils';
import {
  verifyScheduleRequester,
  sealScheduleRequester,
  type ScheduleChangeIdentity,
} from './schedule';

const CLUSTER = 'cluster-uid-1';
const ADA = { by: 'user:default/ada', at: '2026-11-20T12:00:00.500Z' };

/** The schedule of `aSchedule()` after ada changed it in the portal. */
function sealed(change: Partial<ScheduleChangeIdentity> = {}) {
  const schedule = aSchedule({ metadata: { generation: 2 } });
  const requestedBy = sealScheduleRequester(TEST_SEALER, {
    ...schedule.metadata,
    generation: 2,
    clusterUid: CLUSTER,
    spec: schedule.spec,
    ...ADA,
    ...change,
  });
  const annotations = { [ANNOTATIONS.requestedBy]: requestedBy };
  return { ...schedule, metadata: { ...schedule.metadata, annotations } };
}

const requesterOf = (schedule: ReturnType<typeof sealed>) =>
  verifyScheduleRequester(TEST_SEALER, CLUSTER, schedule);

it('knows who changed a schedule in the portal', () =>
  expect(requesterOf(sealed())).toEqual(ADA));

it('does not depend on defaults that the API server adds', () => {
  const schedule = sealed();
  const spec = { ...schedule.spec, timeZone: 'Etc/UTC', suspend: false };
  expect(requesterOf({ ...schedule, spec })).toEqual(ADA);
});

it('knows who created a schedule, before it had a uid', () => {
  const schedule = sealed({ uid: '', generation: 1 });
  const metadata = { ...schedule.metadata, generation: 1 };
  expect(requesterOf({ ...schedule, metadata })).toEqual(ADA);
  const copied = { ...metadata, creationTimestamp: '2026-11-21T12:00:00Z' };
  expect(requesterOf({ ...schedule, metadata: copied })).toBeUndefined();
});

it.each<{ why: string; schedule: ReturnType<typeof sealed> }>([
  {
    why: 'somebody changed the schedule since',
    schedule: {
      ...sealed(),
      metadata: { ...sealed().metadata, generation: 3 },
    },
  },
  {
    why: 'somebody changed the spec before the generation was reached',
    schedule: { ...sealed(), spec: { ...sealed().spec, schedule: '@hourly' } },
  },
  { why: 'the seal is for another schedule', schedule: sealed({ uid: 'x' }) },
  { why: 'the seal is for another name', schedule: sealed({ name: 'x' }) },
  {
    why: 'the annotation is not readable',
    schedule: {
      ...sealed(),
      metadata: {
        ...sealed().metadata,
        annotations: { [ANNOTATIONS.requestedBy]: '[' },
      },
    },
  },
])('knows nobody if $why', ({ schedule }) =>
  expect(requesterOf(schedule)).toBeUndefined(),
);
