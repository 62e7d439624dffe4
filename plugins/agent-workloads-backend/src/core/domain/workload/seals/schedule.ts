import {
  ANNOTATIONS,
  type AgentWorkloadSchedule,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parseJson } from '../../parseJson';
import type { SealScope, Sealer } from './Sealer';
import { needsRetiredKey } from './needsRetiredKey';
import { computeDigest } from '../../digest';
import { isRecord } from '../../isRecord';
import { getNonDefaultFields } from '../spec';

/** The user who last changed a schedule through the API, and when. */
export interface ScheduleRequester {
  by: string;
  at: string;
}

/** A schedule change that is about to be written. A new schedule has no uid yet. */
export interface ScheduleChangeIdentity extends ScheduleRequester {
  clusterUid: string;
  namespace: string;
  name: string;
  uid: string;
  /** The `metadata.generation` that the write produces. */
  generation: number;
  spec: AgentWorkloadSchedule['spec'];
  annotations?: Record<string, string>;
}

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
  change: Pick<ScheduleChangeIdentity, 'clusterUid' | 'namespace' | 'uid'>,
): SealScope => ({
  clusterUid: change.clusterUid,
  namespace: change.namespace,
  workloadUid: change.uid,
});

const toSealedContent = (change: Omit<ScheduleChangeIdentity, 'uid'>) => ({
  name: change.name,
  generation: change.generation,
  spec: computeScheduleDigest(change.spec),
  // It affects who approves, and changes without a new generation. If it is absent, the seal leaves it out.
  pipelineDefaults: change.annotations?.[ANNOTATIONS.pipelineDefaults],
  by: change.by,
  at: change.at,
});

/** Returns the annotation `requested-by` for a change through the API. It is written together with the spec. */
export function sealScheduleRequester(
  sealer: Sealer,
  change: ScheduleChangeIdentity,
): string {
  const { by, at, generation } = change;
  const mac = sealer.seal(
    'schedule-requester',
    toSealScope(change),
    toSealedContent(change),
  );
  return JSON.stringify({ by, at, generation, mac });
}

/**
 * Finds the requester of a schedule's workloads. Undefined if anybody changed the schedule outside the API since: each
 * change increments the generation.
 */
export function verifyScheduleRequester(
  sealer: Sealer,
  clusterUid: string,
  { metadata, spec }: AgentWorkloadSchedule,
): ScheduleRequester | undefined {
  const annotation = parseAnnotation(
    metadata.annotations?.[ANNOTATIONS.requestedBy],
  );
  if (!annotation || annotation.generation !== metadata.generation)
    return undefined;
  const { namespace, name, uid, creationTimestamp } = metadata;
  const { by, at, generation, mac } = annotation;
  const content = toSealedContent({
    clusterUid,
    namespace,
    name,
    generation,
    spec,
    annotations: metadata.annotations,
    by,
    at,
  });
  const isValidFor = (sealedUid: string) =>
    sealer.verify(
      'schedule-requester',
      toSealScope({ clusterUid, namespace, uid: sealedUid }),
      content,
      mac,
    );
  const age = Math.abs(Date.parse(creationTimestamp) - Date.parse(at));
  const isCreation = generation === FIRST_GENERATION && age <= MAX_AGE_MS;
  return isValidFor(uid) || (isCreation && isValidFor(''))
    ? { by, at }
    : undefined;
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
  if (!requester) return undefined;
  const { metadata, spec } = schedule;
  const annotations = {
    ...metadata.annotations,
    [ANNOTATIONS.requestedBy]: sealScheduleRequester(sealer, {
      ...metadata,
      ...requester,
      clusterUid,
      generation: metadata.generation ?? FIRST_GENERATION,
      spec,
    }),
  };
  return { ...schedule, metadata: { ...metadata, annotations } };
}

function parseAnnotation(
  text = '',
): (ScheduleRequester & { generation: number; mac: string }) | undefined {
  const parsed = parseJson(text);
  if (!isRecord(parsed)) return undefined;
  const { by, at, generation, mac } = parsed;
  return typeof by === 'string' &&
    typeof at === 'string' &&
    typeof generation === 'number' &&
    typeof mac === 'string'
    ? { by, at, generation, mac }
    : undefined;
}
