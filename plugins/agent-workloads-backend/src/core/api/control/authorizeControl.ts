import { NotFoundError } from '@backstage/errors';
import { agentWorkloadReadPermission } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { AttemptRequestOutcome } from '../../domain/workload/runAgain';
import { requireNamespace } from '../../kube/namespaces/requireNamespace';
import type { WorkloadRef } from '../permissions/resource';
import {
  type CallContext,
  assertPerson,
  type CallerWith,
} from '../callers/CallerResolver';
import type { LiveWorkload } from '../read/LiveWorkloads';
import {
  CONTROL_PERMISSIONS,
  getWorkflowOperation,
  CONTROL_VERBS,
  listRequiredPermissions,
} from './buildRunControls';
import { toArchivedResource } from '../read/WorkloadSnapshot';
import type { AttemptRecord } from '../../storage/history/History';
import type { ControlServices } from './services';

type ControlOperation = keyof typeof CONTROL_PERMISSIONS;

/** A user, the operation that they request, and their permissions on workloads. */
export interface ControlCaller extends CallerWith<
  'readable' | ControlOperation
> {
  by: string;
  action: ControlOperation;
}

/** Resolves the user and their permissions. */
export async function resolveCaller(
  context: CallContext<ControlServices>,
  action: ControlOperation,
): Promise<ControlCaller> {
  const caller = await context.callers.resolve(
    context.credentials,
    {
      readable: agentWorkloadReadPermission,
      ...CONTROL_PERMISSIONS,
    },
    { fresh: true },
  );
  const { userEntityRef: by } = assertPerson(
    caller,
    'Only users, or services acting for a user, can do this. Change the resource in the cluster instead',
  );
  return { ...caller, by, action };
}

export async function readAuthorized(
  services: ControlServices,
  ref: WorkloadRef,
  caller: ControlCaller,
): Promise<LiveWorkload> {
  const found = await services.liveWorkloads.readUncached(ref, caller);
  assertPermitted(found, caller);
  const operation = getWorkflowOperation(found, caller.action);
  requireNamespace(found.store, ref.namespace, 'write', { operation });
  return found;
}

/** Returns the ended run if `error` says that the cluster doesn't have it, and the caller may read it in the archive. */
export async function readArchivedOrRethrow(
  { history, liveWorkloads }: ControlServices,
  ref: WorkloadRef,
  { readable }: ControlCaller,
  error: unknown,
): Promise<AttemptRecord> {
  const record =
    error instanceof NotFoundError && liveWorkloads.hasCluster(ref.cluster)
      ? await history.findByName(ref)
      : undefined;
  if (record?.ended && readable.includes(toArchivedResource(record)))
    return record;
  throw error;
}

export function assertPermitted(
  { resource }: LiveWorkload,
  caller: ControlCaller,
  answer?: AttemptRequestOutcome,
): void {
  for (const action of listRequiredPermissions(caller.action, answer))
    caller[action].assertAllowed(resource, CONTROL_VERBS[action]);
}
