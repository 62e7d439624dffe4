import {
  agentWorkloadCreatePermission,
  agentWorkloadSchedulePermission,
  type ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Permission } from '@backstage/plugin-permission-common';
import type { AllowedNamespaces } from '../../core';
import type { LiveSchedule } from './LiveSchedule';

/** What a caller may do with schedules. */
export interface SchedulePermissions {
  isPerson: boolean;
  /** Where the caller has `agentworkload.schedule`. */
  schedulable: AllowedNamespaces;
  /** Where the caller has `agentworkload.create`. */
  launchable: AllowedNamespaces;
}

export const USER_REQUIRED_MESSAGE =
  'Only users, or services acting for a user, can change schedules here. Change the resource in the cluster instead';

/** The operations that the caller can't perform on a schedule, with the reasons that the API would give. */
export function getScheduleDenials(
  { store, schedule, resource }: LiveSchedule,
  { isPerson, schedulable, launchable }: SchedulePermissions,
): ScheduleView['refusals'] {
  const reason = (allowed: AllowedNamespaces, permission: Permission) => {
    if (store.writeProblem) return store.writeProblem;
    if (!isPerson) return USER_REQUIRED_MESSAGE;
    if (!allowed.includes(resource))
      return `You need the permission ${permission.name} in this namespace`;
    return schedule.metadata.deletionTimestamp
      ? 'The schedule is being deleted'
      : undefined;
  };
  const remove = reason(schedulable, agentWorkloadSchedulePermission);
  const run = reason(launchable, agentWorkloadCreatePermission);
  // A caller without permission to launch can still suspend a schedule.
  const change = remove ?? (schedule.spec.suspend ? run : undefined);
  return {
    ...(change && { change }),
    ...(remove && { delete: remove }),
    ...(run && { run }),
  };
}
