import {
  ANNOTATIONS,
  type AgentWorkloadSchedule,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import { parseJson } from '../../parseJson';
import type { SealScope, Sealer } from './Sealer';
import { needsRetiredKey } from './needsRetiredKey';
import { computeDigest } from '../../digest';
import { authoredValuesSchema, type AuthoredValues } from '../scheduleAuthors';
import { getNonDefaultFields } from '../spec';

/** The user who last saved a schedule through the API. Changing only its timing doesn't count as saving it. */
export interface ScheduleRequester {
  by: string;
  /** When the schedule got this `generation`. */
  at: string;
  /** The `metadata.generation` that the sealed write produces. */
  generation: number;
  /** Who chose its values, and then those that it had before. */
  values: AuthoredValues[];
  /** Set if it was saved with 0.8.0 or earlier, when launching needed no role. */
  predatesRoles?: true;
}

/** The schedule that a seal is for. A new one has no uid yet. */
export interface SealedSchedule extends Pick<AgentWorkloadSchedule, 'spec'> {
  metadata: {
    namespace: string;
    name: string;
    uid?: string;
    annotations?: Record<string, string>;
  };
}

/** An annotation without a version is from 0.8.0 or earlier. It has no authors, and its seal also covers the timing. */
const VERSION = 2;
const annotationSchema = z.object({
  version: z.literal(VERSION).optional(),
  by: z.string(),
  at: z.string(),
  generation: z.number(),
  values: z.array(authoredValuesSchema).optional(),
  predatesRoles: z.literal(true).optional(),
  mac: z.string(),
});
type Annotation = z.infer<typeof annotationSchema>;

/** Longest time between the seal and the creation of a schedule. Beyond that, the annotation is a copy. */
const MAX_AGE_MS = 5 * 60_000;
const FIRST_GENERATION = 1;

/** Every field with its default in the CRD's schema. `undefined`: no default. */
const DEFAULTS = {
  schedule: undefined,
  timeZone: 'Etc/UTC',
  concurrencyPolicy: 'Allow',
  startingDeadlineSeconds: undefined,
  suspend: false,
  successfulWorkloadsHistoryLimit: 3,
  failedWorkloadsHistoryLimit: 3,
  workloadTemplate: undefined,
} as const satisfies Record<
  keyof Required<AgentWorkloadSchedule['spec']>,
  unknown
>;

/** Digest of what a schedule asks for. It is the same with and without the schema's defaults. */
export function computeScheduleDigest(
  spec: AgentWorkloadSchedule['spec'],
): string {
  return computeDigest(getNonDefaultFields(spec, DEFAULTS));
}

const toSealScope = (
  clusterUid: string,
  { namespace, uid = '' }: SealedSchedule['metadata'],
): SealScope => ({ clusterUid, namespace, workloadUid: uid });

const toSealedContent = (
  { metadata, spec }: SealedSchedule,
  record: Omit<Annotation, 'mac'>,
) => ({
  ...record,
  name: metadata.name,
  spec: record.version
    ? computeDigest(spec.workloadTemplate)
    : computeScheduleDigest(spec),
  // It affects who approves, and changes without a new generation. If it is absent, the seal leaves it out.
  pipelineDefaults: metadata.annotations?.[ANNOTATIONS.pipelineDefaults],
});

/** The schedule with the annotation `requested-by`, which is written together with its spec. */
export function sealSchedule<T extends SealedSchedule>(
  sealer: Sealer,
  clusterUid: string,
  schedule: T,
  requester: ScheduleRequester,
): T {
  const { metadata } = schedule;
  const record = { version: VERSION, ...requester } as const;
  const mac = sealer.seal(
    'schedule-requester',
    toSealScope(clusterUid, metadata),
    toSealedContent(schedule, record),
  );
  const annotations = {
    ...metadata.annotations,
    [ANNOTATIONS.requestedBy]: JSON.stringify({ ...record, mac }),
  };
  return { ...schedule, metadata: { ...metadata, annotations } };
}

/**
 * Finds the requester of a schedule's workloads. Undefined if somebody may have changed what it launches outside the API.
 * Each change increments the generation, so the same workload one generation later proves that only the timing changed.
 * Two generations later, somebody could have put an old workload and its seal back.
 */
export function verifyScheduleRequester(
  sealer: Sealer,
  clusterUid: string,
  schedule: AgentWorkloadSchedule,
): ScheduleRequester | undefined {
  const annotation = parseAnnotation(schedule);
  if (!annotation) return undefined;
  const { metadata, spec } = schedule;
  const { mac, ...record } = annotation;
  const { version, by, at, generation, values = [], predatesRoles } = record;
  const changes = (metadata.generation ?? FIRST_GENERATION) - generation;
  if (changes !== 0 && changes !== 1) return undefined;
  // Of the changes to an older seal's timing, only a suspension or a resumption can be undone to check it.
  const sealedSpec = changes ? { ...spec, suspend: !spec.suspend } : spec;
  const isValidFor = (uid: string) =>
    sealer.verify(
      'schedule-requester',
      toSealScope(clusterUid, { ...metadata, uid }),
      toSealedContent({ metadata, spec: sealedSpec }, record),
      mac,
    );
  const age = Math.abs(Date.parse(metadata.creationTimestamp) - Date.parse(at));
  const isCreation = generation === FIRST_GENERATION && age <= MAX_AGE_MS;
  if (!isValidFor(metadata.uid) && !(isCreation && isValidFor('')))
    return undefined;
  if (version) return { by, at, generation, values, predatesRoles };
  const own = { digests: [], authors: [by] };
  return { by, at, generation, values: [own], predatesRoles: true };
}

/** The schedule with the same requester under the current key. Undefined unless a retired key has sealed it. */
export function resealSchedule(
  sealer: Sealer,
  clusterUid: string,
  schedule: AgentWorkloadSchedule,
): AgentWorkloadSchedule | undefined {
  const verify = (each: Sealer) =>
    verifyScheduleRequester(each, clusterUid, schedule);
  const requester = needsRetiredKey(sealer, verify) && verify(sealer);
  return requester
    ? sealSchedule(sealer, clusterUid, schedule, requester)
    : undefined;
}

/** The earlier values of a schedule whose seal no longer fits. They need no seal, because they only add authors. */
export function readUnverifiedValues(
  schedule: SealedSchedule,
): AuthoredValues[] {
  return parseAnnotation(schedule)?.values ?? [];
}

function parseAnnotation({ metadata }: SealedSchedule): Annotation | undefined {
  const text = metadata.annotations?.[ANNOTATIONS.requestedBy];
  return annotationSchema.safeParse(parseJson(text)).data;
}
