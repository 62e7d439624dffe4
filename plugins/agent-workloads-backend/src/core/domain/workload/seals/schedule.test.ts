import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aSchedule, TEST_SEALER } from '../../../../testUtils';
import { sealSchedule, verifyScheduleRequester } from './schedule';

const CLUSTER = 'cluster-uid-1';
const ADA = {
  by: 'user:default/ada',
  at: '2026-11-20T12:00:00.500Z',
  generation: 2,
  values: [{ digests: ['a'], authors: ['user:default/ada'] }],
};

/** The schedule of `aSchedule()` after ada changed it in the portal. */
function sealed({
  generation = 2,
  ...identity
}: { uid?: string; name?: string; generation?: number } = {}) {
  const schedule = aSchedule({ metadata: { generation: 2 } });
  const { annotations } = sealSchedule(
    TEST_SEALER,
    CLUSTER,
    { ...schedule, metadata: { ...schedule.metadata, ...identity } },
    { ...ADA, generation },
  ).metadata;
  return { ...schedule, metadata: { ...schedule.metadata, annotations } };
}

function withEditedSeal(edit: object) {
  const { metadata, ...schedule } = sealed();
  const seal = JSON.parse(
    metadata.annotations?.[ANNOTATIONS.requestedBy] ?? '',
  );
  const annotations = {
    [ANNOTATIONS.requestedBy]: JSON.stringify({ ...seal, ...edit }),
  };
  return { ...schedule, metadata: { ...metadata, annotations } };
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
  expect(requesterOf({ ...schedule, metadata })).toEqual({
    ...ADA,
    generation: 1,
  });
  const copied = { ...metadata, creationTimestamp: '2026-11-21T12:00:00Z' };
  expect(requesterOf({ ...schedule, metadata: copied })).toBeUndefined();
});

it.each<{ why: string; schedule: ReturnType<typeof sealed> }>([
  {
    why: 'somebody may have changed a value and changed it back',
    schedule: {
      ...sealed(),
      metadata: { ...sealed().metadata, generation: 4 },
    },
  },
  {
    why: 'somebody changed what it launches',
    schedule: {
      ...sealed(),
      spec: {
        ...sealed().spec,
        workloadTemplate: {
          spec: { ...sealed().spec.workloadTemplate.spec, objective: 'Other' },
        },
      },
    },
  },
  { why: 'its authors were removed', schedule: withEditedSeal({ values: [] }) },
  {
    why: 'it claims to be from before the upgrade',
    schedule: withEditedSeal({ predatesRoles: true }),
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
