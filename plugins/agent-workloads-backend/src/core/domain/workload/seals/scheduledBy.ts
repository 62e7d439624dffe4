import {
  ANNOTATIONS,
  type AgentWorkload,
  type AgentWorkloadSpec,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import { parseJson } from '../../parseJson';
import type { SealScope, Sealer } from './Sealer';
import { computeSpecDigest } from '../spec';
import { MAX_LAUNCH_AGE_MS } from './launch';

/** A workload that a schedule launches. It has no uid yet, so its name, spec and time identify it. */
interface ScheduledLaunch {
  clusterUid: string;
  namespace: string;
  name: string;
  spec: AgentWorkloadSpec;
  scheduleUid: string;
  /** ISO time of the launch. */
  at: string;
}

const annotationSchema = z.object({
  uid: z.string(),
  at: z.string(),
  mac: z.string(),
});

/** Returns the annotation `scheduled-by`. The schedule's label proves nothing, because anybody can add it. */
export function sealScheduledBy(
  sealer: Sealer,
  launch: ScheduledLaunch,
): string {
  const mac = sealer.seal(
    'scheduled-by',
    toSealScope(launch),
    toSealedContent(launch),
  );
  return JSON.stringify({ uid: launch.scheduleUid, at: launch.at, mac });
}

/** The uid of the schedule that launched a workload. Undefined if the annotation is missing or copied, or the spec was edited. */
export function verifyScheduledBy(
  sealer: Sealer,
  clusterUid: string,
  { metadata, spec }: AgentWorkload,
): string | undefined {
  const claim = annotationSchema.safeParse(
    parseJson(metadata.annotations?.[ANNOTATIONS.scheduledBy]),
  ).data;
  if (!claim) return undefined;
  const { uid: scheduleUid, at, mac } = claim;
  const launch = { ...metadata, clusterUid, spec, scheduleUid, at };
  const age = Math.abs(Date.parse(metadata.creationTimestamp) - Date.parse(at));
  return age <= MAX_LAUNCH_AGE_MS &&
    sealer.verify(
      'scheduled-by',
      toSealScope(launch),
      toSealedContent(launch),
      mac,
    )
    ? scheduleUid
    : undefined;
}

function toSealScope({ clusterUid, namespace }: ScheduledLaunch): SealScope {
  return { clusterUid, namespace, workloadUid: '' };
}

function toSealedContent({
  name,
  spec,
  scheduleUid,
  at,
}: ScheduledLaunch): object {
  return { name, spec: computeSpecDigest(spec), scheduleUid, at };
}
