import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  getScheduledTime,
  toResourceRef,
  type AllowedWorkloads,
  type LiveWorkload,
} from '../../core';
import type { LiveSchedule } from './LiveSchedule';

/** Finds the workloads of a schedule that the caller may read, newest first. */
export function indexRunsBySchedule(
  workloads: ReadonlyArray<{ source: LiveWorkload }>,
  readable: AllowedWorkloads,
): (schedule: Pick<LiveSchedule, 'resource'>) => readonly LiveWorkload[] {
  const bySchedule = new Map<string, LiveWorkload[]>();
  for (const { source: live } of workloads) {
    const name = live.stored.metadata.labels?.[LABELS.schedule];
    if (name === undefined || getScheduledTime(name, live.stored) === undefined)
      continue;
    if (!readable.includes(live.resource)) continue;
    const key = toResourceRef({ ...live.resource, name });
    const runs = bySchedule.get(key);
    if (runs) runs.push(live);
    else bySchedule.set(key, [live]);
  }
  return ({ resource }) =>
    (bySchedule.get(toResourceRef(resource)) ?? []).sort(
      (a, b) =>
        (getScheduledTime(resource.name, b.stored) ?? 0) -
        (getScheduledTime(resource.name, a.stored) ?? 0),
    );
}
