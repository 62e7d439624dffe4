import { ConflictError } from '@backstage/errors';
import {
  agentWorkloadCreatePermission,
  agentWorkloadDeletePermission,
  agentWorkloadReadPermission,
  agentWorkloadSchedulePermission,
  type AgentWorkloadSchedule,
  type ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Allowed } from '../../core/api/permissions/authorizeBatch';
import type { NamespaceDecision } from '../../core/api/permissions/NamespacePermissions';
import type { NamespaceScope } from '../../core/api/permissions/roles/Roles';
import type { WorkloadRef } from '../../core/api/permissions/resource';
import type {
  CallContext,
  Person,
} from '../../core/api/callers/CallerResolver';
import { describeLaunch } from '../../core/api/callers/assertLauncher';
import { describeReadOnly } from '../../core/domain/pipeline/connected/readOnly';
import { getClusterOrThrow } from '../../core/kube/Clusters';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import {
  requireNamespace,
  findWriteRefusal,
} from '../../core/kube/namespaces/requireNamespace';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import type { ScheduleServices } from './services';
import {
  getLaunchScope,
  scheduleNotFoundError,
  toLiveSchedule,
  type LiveSchedule,
} from './LiveSchedule';
import { needsTakeover } from './scheduleProblems';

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
  {
    clusters,
    permissions,
    sealer,
    credentials,
  }: CallContext<Pick<ScheduleServices, 'clusters' | 'permissions' | 'sealer'>>,
  ref: WorkloadRef,
): Promise<StoredSchedule> {
  const store = getClusterOrThrow(clusters, ref.cluster);
  const { readable } = await permissions.authorize(
    credentials,
    {
      readable: agentWorkloadReadPermission,
    },
    { fresh: true },
  );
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
}: CallContext<ScheduleServices>): Promise<Person> {
  return callers.assertPerson(credentials, USER_REQUIRED_MESSAGE);
}

/** What a caller may do with schedules. */
export interface SchedulePermissions {
  /** Absent for services. */
  person?: Person;
  /** Where the caller has `agentworkload.schedule`. */
  schedulable: NamespaceDecision;
  /** Where the caller has `agentworkload.create`. */
  launchable: NamespaceDecision;
}

async function authorizeSchedules({
  namespacePermissions,
  credentials,
}: CallContext<
  Pick<ScheduleServices, 'namespacePermissions'>
>): Promise<SchedulePermissions> {
  const allowed = await namespacePermissions.authorize(
    credentials,
    {
      schedulable: agentWorkloadSchedulePermission,
      launchable: agentWorkloadCreatePermission,
    },
    { fresh: true },
  );
  return { person: allowed.launchable.roles.person, ...allowed };
}

/** What an operation on an existing schedule needs. Suspending one needs only `change`. */
export type ScheduleOperation = 'change' | 'delete' | 'run' | 'launch';

/** Throws unless the caller may do all of these. */
export async function assertScheduleAllowed(
  context: CallContext<ScheduleServices>,
  { store, schedule }: StoredSchedule,
  operations: readonly ScheduleOperation[],
): Promise<void> {
  const live = toLiveSchedule(context.sealer, store, schedule);
  const permissions = await authorizeSchedules(context);
  for (const operation of operations) {
    const { allowed, scope, what } = getCheck(live, permissions, operation);
    allowed.assertAllowed(scope, what);
  }
}

/**
 * A schedule belongs to whoever may delete its runs: its owners and its requester. If it needs a new requester, every
 * launcher may change it, because its owners may be none.
 */
function getCheck(
  live: LiveSchedule,
  { schedulable, launchable }: SchedulePermissions,
  operation: ScheduleOperation,
): { allowed: Allowed<NamespaceScope>; scope: NamespaceScope; what: string } {
  const { schedule, resource } = live;
  const scope = getLaunchScope(live);
  if (operation === 'launch')
    return { allowed: launchable, scope, what: describeLaunch(scope) };
  const permitted = operation === 'run' ? launchable : schedulable;
  const owners = permitted.roles.listRunHolders(
    agentWorkloadDeletePermission,
    resource,
  );
  const what = `${operation} this schedule`;
  const mayTakeOver =
    operation !== 'delete' &&
    needsTakeover(schedule) &&
    permitted.includes(scope);
  const allowed = mayTakeOver ? permitted : permitted.withHolders(owners);
  return { allowed, scope, what };
}

/** The operations that the caller can't perform on a schedule, with the reasons that the API would give. */
export function getScheduleDenials(
  live: LiveSchedule,
  permissions: SchedulePermissions,
): ScheduleView['refusals'] {
  const { store, schedule, resource } = live;
  const findRefusal = (operation: ScheduleOperation) => {
    const refusal = findWriteRefusal(store, resource.namespace);
    if (refusal) return refusal.message;
    if (!permissions.person) return USER_REQUIRED_MESSAGE;
    const { allowed, scope, what } = getCheck(live, permissions, operation);
    return (
      allowed.findRefusal(scope, what) ??
      (schedule.metadata.deletionTimestamp && 'The schedule is being deleted')
    );
  };
  const remove = findRefusal('delete');
  const run =
    findRefusal('run') ??
    describeReadOnly(getConnection(store, resource.namespace), 'launch') ??
    findRefusal('launch');
  // A caller who may not launch can still suspend a schedule.
  const change =
    findRefusal('change') ?? (schedule.spec.suspend ? run : undefined);
  return {
    ...(change && { change }),
    ...(remove && { delete: remove }),
    ...(run && { run }),
  };
}

/** Why the caller can't run a schedule now. */
export async function findScheduleRunRefusal(
  context: CallContext<Pick<ScheduleServices, 'namespacePermissions'>>,
  live: LiveSchedule,
): Promise<string | undefined> {
  return getScheduleDenials(live, await authorizeSchedules(context)).run;
}

/** Whether the caller may save the schedule with its values, which shows them its secrets. */
export function mayEditSchedule(
  live: LiveSchedule,
  permissions: SchedulePermissions,
): boolean {
  return (['change', 'run'] as const).every(operation => {
    const { allowed, scope } = getCheck(live, permissions, operation);
    return allowed.includes(scope);
  });
}
