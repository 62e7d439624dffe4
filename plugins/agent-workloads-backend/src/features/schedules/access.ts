import { ConflictError } from '@backstage/errors';
import {
  agentWorkloadCreatePermission,
  agentWorkloadReadPermission,
  agentWorkloadSchedulePermission,
  type AgentWorkloadSchedule,
  type ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Permission } from '@backstage/plugin-permission-common';
import type {
  AllowedNamespaces,
  NamespacePermission,
} from '../../core/api/permissions/NamespacePermissions';
import type { NamespaceRef } from '../../core/api/permissions/namespaceResource';
import type { WorkloadRef } from '../../core/api/permissions/resource';
import type { Person } from '../../core/api/workloads/CallerResolver';
import { findLauncherDenial } from '../../core/domain/pipeline/connected/launchers';
import { describeReadOnly } from '../../core/domain/pipeline/connected/readOnly';
import { getClusterOrThrow } from '../../core/kube/Clusters';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import {
  requireNamespace,
  findWriteRefusal,
} from '../../core/kube/namespaces/requireNamespace';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import type { CallContext } from '../../core/wiring/createCoreServices';
import {
  getScheduledTemplateName,
  scheduleNotFoundError,
  toLiveSchedule,
  type LiveSchedule,
} from './LiveSchedule';

const USER_REQUIRED_MESSAGE =
  'Only users, or services acting for a user, can change schedules here. Change the resource in the cluster instead';

/** A schedule as the cluster has it now. */
export interface StoredSchedule {
  store: ClusterStore;
  schedule: AgentWorkloadSchedule;
  /** About the workload that was just saved. */
  warnings?: string[];
}

/** Reads live, not from the cache: people must act on the version that was checked. */
export async function readSchedule(
  { clusters, permissions, sealer, credentials }: CallContext,
  ref: WorkloadRef,
): Promise<StoredSchedule> {
  const store = getClusterOrThrow(clusters, ref.cluster);
  const { readable } = await permissions.authorize(credentials, {
    readable: agentWorkloadReadPermission,
  });
  const cached = store.schedules.cache.get(ref);
  const known = cached ? toLiveSchedule(sealer, store, cached).resource : ref;
  requireNamespace(store, ref.namespace, 'write', {
    isHidden: () => !readable.includes(known),
    notFound: () => scheduleNotFoundError(ref),
  });
  const schedule = await store.schedules.read(ref);
  if (!schedule) throw scheduleNotFoundError(ref);
  const { resource } = toLiveSchedule(sealer, store, schedule);
  if (!readable.includes(resource)) throw scheduleNotFoundError(ref);
  return { store, schedule };
}

/** People are accountable for what a schedule launches, so they must have seen its current version. */
export function assertGenerationMatches(
  { metadata }: AgentWorkloadSchedule,
  generation: number,
): void {
  if (metadata.generation !== generation)
    throw new ConflictError(
      'The schedule has changed since you loaded it. Reload the page and review what it launches',
    );
}

export function assertUser({
  callers,
  credentials,
}: CallContext): Promise<Person> {
  return callers.assertPerson(credentials, USER_REQUIRED_MESSAGE);
}

export const assertMaySchedule = requirePermission(
  agentWorkloadSchedulePermission,
);
export const assertMayLaunch = requirePermission(agentWorkloadCreatePermission);

function requirePermission(permission: NamespacePermission) {
  return (context: CallContext, ref: NamespaceRef): Promise<void> =>
    context.namespacePermissions.assertAllowed(
      context.credentials,
      permission,
      [ref],
    );
}

/** What a caller may do with schedules. */
export interface SchedulePermissions {
  /** Absent for services. */
  person?: Person;
  /** Where the caller has `agentworkload.schedule`. */
  schedulable: AllowedNamespaces;
  /** Where the caller has `agentworkload.create`. */
  launchable: AllowedNamespaces;
}

/** The operations that the caller can't perform on a schedule, with the reasons that the API would give. */
export function getScheduleDenials(
  { store, schedule, resource }: LiveSchedule,
  { person, schedulable, launchable }: SchedulePermissions,
): ScheduleView['refusals'] {
  const reason = (allowed: AllowedNamespaces, permission: Permission) => {
    const refusal = findWriteRefusal(store, resource.namespace);
    if (refusal) return refusal.message;
    if (!person) return USER_REQUIRED_MESSAGE;
    if (!allowed.includes(resource))
      return `You need the permission ${permission.name} in this namespace`;
    return schedule.metadata.deletionTimestamp
      ? 'The schedule is being deleted'
      : undefined;
  };
  const remove = reason(schedulable, agentWorkloadSchedulePermission);
  const connection = getConnection(store, resource.namespace);
  const run =
    reason(launchable, agentWorkloadCreatePermission) ??
    describeReadOnly(connection, 'launch') ??
    (person &&
      findLauncherDenial(
        connection,
        getScheduledTemplateName(schedule),
        person,
      ));
  // A caller who may not launch can still suspend a schedule.
  const change = remove ?? (schedule.spec.suspend ? run : undefined);
  return {
    ...(change && { change }),
    ...(remove && { delete: remove }),
    ...(run && { run }),
  };
}
