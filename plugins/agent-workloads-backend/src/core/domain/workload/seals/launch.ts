import {
  ANNOTATIONS,
  type AgentWorkload,
  type AgentWorkloadSpec,
  type RunRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parseJson } from '../../parseJson';
import type { Sealer } from './Sealer';
import { describeRunRequester } from '../runAgain';
import { computeSpecDigest, applyRunChanges } from '../spec';

/** Longest time between a launch and the creation of its object. Beyond that, the annotation is a copy. */
export const MAX_LAUNCH_AGE_MS = 5 * 60_000;
/** Increase this when the sealed content changes. */
const VERSION = 1;

/** The requester of an attempt. */
export type Requester =
  | { kind: 'known'; by: string }
  /** The attempt was not requested through the backend. */
  | { kind: 'unknown' }
  /** A person asked for this attempt, and the spec was changed since. */
  | { kind: 'outdated'; message: string }
  /** The workload has an annotation, but its seal is invalid. */
  | { kind: 'forged'; message: string };

/** What identifies a launch before the API server gives the object its uid. */
export interface LaunchIdentity {
  clusterUid: string;
  namespace: string;
  name: string;
  spec: AgentWorkloadSpec;
  annotations?: Record<string, string>;
  by: string;
  /** ISO time of the launch. */
  at: string;
}

const toSealedContent = (launch: LaunchIdentity) => ({
  version: VERSION,
  name: launch.name,
  by: launch.by,
  at: launch.at,
  spec: computeSpecDigest(launch.spec),
  // Removing it would let an author approve. If it is absent, the seal leaves it out.
  scheduleAuthors: launch.annotations?.[ANNOTATIONS.scheduleAuthors],
});

const toSealScope = (
  launch: Pick<LaunchIdentity, 'clusterUid' | 'namespace'>,
) => ({
  clusterUid: launch.clusterUid,
  namespace: launch.namespace,
  workloadUid: '',
});

/** Returns the annotation `requested-by` for a launch through the backend. */
export function sealLaunch(sealer: Sealer, launch: LaunchIdentity): string {
  const mac = sealer.seal(
    'requester',
    toSealScope(launch),
    toSealedContent(launch),
  );
  const { by, at } = launch;
  return JSON.stringify({ version: VERSION, by, at, mac });
}

/** Finds the requester of a further attempt among the verified run requests. */
export function findAttemptRequester(
  requests: readonly RunRequest[],
  workload: AgentWorkload,
  attempt: number,
): Requester {
  const request = requests.find(candidate => candidate.attempt === attempt);
  if (!request) return { kind: 'unknown' };
  const { by, changes } = request;
  if (
    computeSpecDigest(applyRunChanges(workload.spec, changes)) !==
    request.specDigest
  )
    return {
      kind: 'outdated',
      message: `Somebody changed spec after ${describeRunRequester(
        request,
      )} asked for attempt ${attempt}. Check spec, and repeat the run`,
    };
  return by === undefined ? { kind: 'unknown' } : { kind: 'known', by };
}

/** Reads from its annotation who launched a workload. */
export function verifyLaunchRequester(
  sealer: Sealer,
  clusterUid: string,
  workload: AgentWorkload,
): Requester {
  const { annotations, namespace, name, creationTimestamp } = workload.metadata;
  const text = annotations?.[ANNOTATIONS.requestedBy];
  if (text === undefined) return { kind: 'unknown' };
  const annotation = parseAnnotation(text);
  if (!annotation) return toForgedRequester("it can't be read");
  if (annotation.version !== VERSION)
    return toForgedRequester(
      `it has version ${annotation.version}, but this backend reads version ${VERSION}`,
    );
  const launch = {
    clusterUid,
    namespace,
    name,
    spec: workload.spec,
    annotations,
    ...annotation,
  };
  if (
    !sealer.verify(
      'requester',
      toSealScope(launch),
      toSealedContent(launch),
      annotation.mac,
    )
  )
    return toForgedRequester(
      'its seal is wrong. Its integrity key was removed, or somebody forged it, copied it or changed spec after the launch',
    );
  const age = Date.parse(creationTimestamp) - Date.parse(annotation.at);
  if (!(Math.abs(age) <= MAX_LAUNCH_AGE_MS))
    return toForgedRequester(
      'its time does not match the creation of the workload',
    );
  return { kind: 'known', by: annotation.by };
}

function toForgedRequester(reason: string): Requester {
  return {
    kind: 'forged',
    message: `The annotation ${ANNOTATIONS.requestedBy} is not valid: ${reason}`,
  };
}

function parseAnnotation(
  text: string,
): { version: unknown; by: string; at: string; mac: string } | undefined {
  const { version, by, at, mac } = Object(parseJson(text));
  return [by, at, mac].every(part => typeof part === 'string')
    ? { version, by, at, mac }
    : undefined;
}
