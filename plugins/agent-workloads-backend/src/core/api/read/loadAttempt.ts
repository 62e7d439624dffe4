import { NotFoundError } from '@backstage/errors';
import {
  agentWorkloadReadPermission,
  isRequestId,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getConnection } from '../../kube/namespaces/getConnection';
import type { AttemptRecord } from '../../storage/history/History';
import { isAllowedIn } from '../permissions/NamespacePermissions';
import type { WorkloadRef } from '../permissions/resource';
import {
  createWorkloadNotFoundError,
  type AllowedWorkloads,
} from '../permissions/WorkloadPermissions';
import type { AttemptSnapshot } from './AttemptReader';
import type { LiveWorkload } from './LiveWorkloads';
import {
  toArchivedResource,
  toAttemptKey,
  type WorkloadSnapshot,
} from './WorkloadSnapshot';
import type { CallContext } from '../callers/CallerResolver';
import type { ReadServices } from './services';
import { limitToConnection } from './limitToConnection';
import { omitOverwrittenFiles } from './omitOverwrittenFiles';

type WorkloadLookup =
  | { kind: 'live'; live: LiveWorkload }
  | { kind: 'archived'; record: AttemptRecord };

/** Returns an attempt with the location of its files, if the caller may read the workload. Pass `readable` if known. */
export async function loadAttempt(
  context: CallContext<ReadServices>,
  ref: WorkloadRef & { attempt: number },
  readable?: AllowedWorkloads,
): Promise<AttemptSnapshot> {
  const { attempts, permissions } = context;
  const caller = readable
    ? { readable }
    : await permissions.authorize(context.credentials, {
        readable: agentWorkloadReadPermission,
      });
  const found = await findWorkload(context, ref, caller);
  const snapshot =
    found.kind === 'live'
      ? await attempts.getLive(found.live, ref.attempt)
      : await readArchived(context, found.record, ref.attempt);
  if (!snapshot) throw attemptNotFoundError(ref.name, ref.attempt);
  const store = context.clusters.get(ref.cluster);
  return limitToConnection(
    await omitOverwrittenFiles(context.history, snapshot),
    store && getConnection(store, ref.namespace),
  );
}

/** The attempt behind a row that the caller may read. Undefined if it is gone. */
export async function readAttempt(
  {
    attempts,
    history,
    liveWorkloads,
  }: Pick<ReadServices, 'attempts' | 'history' | 'liveWorkloads'>,
  row: WorkloadSnapshot,
): Promise<AttemptSnapshot | undefined> {
  const live =
    !row.archived && liveWorkloads.find({ ...row.resource, uid: row.uid });
  if (live) return attempts.getLive(live, row.attempt);
  const record = await history.get(toAttemptKey(row));
  return record && attempts.fromRecord(record);
}

/** A large record takes long to read, so this reuses the one that named the workload. */
async function readArchived(
  { attempts }: ReadServices,
  newest: AttemptRecord,
  attempt: number,
): Promise<AttemptSnapshot | undefined> {
  return attempt === newest.attempt
    ? attempts.fromRecord(newest)
    : attempts.getEarlier(newest, attempt);
}

export async function findWorkload(
  context: CallContext<ReadServices>,
  ref: WorkloadRef,
  { readable }: { readable: AllowedWorkloads },
): Promise<WorkloadLookup> {
  const live = await context.liveWorkloads.read(ref);
  if (live && readable.includes(live.resource)) return { kind: 'live', live };
  const record = live ? undefined : await context.history.findByName(ref);
  if (record && readable.includes(toArchivedResource(record)))
    return { kind: 'archived', record };
  const visible = await context.namespacePermissions.getVisible(
    context.credentials,
  );
  // Only callers who may see the namespace learn its owner, or that the backend can't read it.
  if (!isAllowedIn(visible, ref)) throw createWorkloadNotFoundError(ref);
  if (live || record) visible.assertDecided?.(ref);
  else context.liveWorkloads.assertMissing(ref);
  // It must not depend on whether the run exists.
  const { roles } = visible;
  const holders = roles.listRunHolders(agentWorkloadReadPermission, {
    cluster: ref.cluster,
    namespace: ref.namespace,
    name: ref.name,
    ...(isRequestId(ref.name) && { privateKind: 'request' }),
  });
  throw createWorkloadNotFoundError(
    ref,
    roles.isAmong(holders) ? undefined : roles.describe(holders),
  );
}

export function attemptNotFoundError(
  name: string,
  attempt: number,
): NotFoundError {
  return new NotFoundError(`The run ${name} has no attempt ${attempt}`);
}
