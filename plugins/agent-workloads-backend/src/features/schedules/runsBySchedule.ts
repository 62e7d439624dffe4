import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { timeOf } from '../../core/domain/schedule/scheduledNames';
import { toResourceRef } from '../../core/api/permissions/resource';
import type { Allowed } from '../../core/api/permissions/WorkloadPermissions';
import type { LiveWorkload } from '../../core/api/workloads/LiveWorkloads';
import type { SeenSchedule } from './SeenSchedule';

/** Finds the workloads of a schedule that the caller may read, newest first. */
export function runsBySchedule(
  workloads: ReadonlyArray<{ seen: LiveWorkload }>,
  readable: Allowed,
): (seen: Pick<SeenSchedule, 'resource'>) => readonly LiveWorkload[] {
  const bySchedule = new Map<string, LiveWorkload[]>();
  for (const { seen: live } of workloads) {
    const name = live.stored.metadata.labels?.[LABELS.schedule];
    if (name === undefined || timeOf(name, live.stored) === undefined) continue;
    if (!readable.includes(live.resource)) continue;
    const key = toResourceRef({ ...live.resource, name });
    const runs = bySchedule.get(key);
    if (runs) runs.push(live);
    else bySchedule.set(key, [live]);
  }
  return ({ resource }) =>
    (bySchedule.get(toResourceRef(resource)) ?? []).sort(
      (a, b) =>
        (timeOf(resource.name, b.stored) ?? 0) -
        (timeOf(resource.name, a.stored) ?? 0),
    );
}
