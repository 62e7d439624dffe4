import {
  agentWorkloadCreatePermission,
  agentWorkloadReadPermission,
  type CronWorkflowView,
  type RequestResult,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError, NotFoundError } from '@backstage/errors';
import {
  toResourceRef,
  type WorkloadRef,
} from '../../../core/api/permissions/resource';
import { EVERY_CALLER } from '../../../core/api/permissions/roles/Holders';
import {
  findActiveWorkload,
  findOperatorDenial,
  findRepairRefusal,
  type RepairRequest,
} from '../../../core/api/control/findRepairRefusal';
import type { CronWorkflow } from '../../../core/domain/argo/cronWorkflow';
import { listCreatorValues } from '../../../core/domain/run/creatorLabels';
import { buildSubmittedWorkflow } from '../../../core/domain/workload/repairs/buildNewWorkflow';
import { getClusterOrThrow } from '../../../core/kube/Clusters';
import { findKnownConnection } from '../../../core/kube/namespaces/getConnection';
import { requireNamespace } from '../../../core/kube/namespaces/requireNamespace';
import type { CallContext } from '../../../core/api/callers/CallerResolver';
import type { RetryServices } from '../services';
import { assertOperator } from './OutsideRun';
import {
  createRepairWorkflow,
  findEarlierResult,
  withRequestName,
} from './writeRepair';

/** Submits a CronWorkflow's Workflow, as `argo submit --from` does. */
export async function runCronWorkflow(
  context: CallContext<RetryServices>,
  ref: WorkloadRef,
  idempotencyKey: string,
): Promise<RequestResult> {
  const store = getClusterOrThrow(context.clusters, ref.cluster);
  const { readable } = await context.permissions.authorize(
    context.credentials,
    {
      readable: agentWorkloadReadPermission,
    },
  );
  const owner = findKnownConnection(context.clusters, ref)?.owner;
  const isHidden = () => !readable.includes({ ...ref, owner });
  const notFound = () =>
    new NotFoundError(`CronWorkflow ${toResourceRef(ref)} was not found`);
  requireNamespace(store, ref.namespace, 'write', { isHidden, notFound });
  const cron = store.cronWorkflows.get(ref);
  if (!cron || isHidden()) throw notFound();
  const request = await resolveRequest(context, ref, { fresh: true });
  if (!request)
    throw new ConflictError(
      `The connection of ${ref.namespace} has no operators. Use argo submit --from cronwf/${ref.name}`,
    );
  const by = assertOperator(request);
  const workflow = withRequestName(
    buildSubmittedWorkflow(cron, context.clock.now()),
    [by, cron.metadata.uid, idempotencyKey],
  );
  const earlier = await findEarlierResult(context, request, workflow);
  if (earlier) return earlier;
  const refusal = findRepairRefusal(request, workflow);
  if (refusal) throw refusal;
  // Argo gives a scheduled run the creator labels of its CronWorkflow.
  const authorLabels = [cron, workflow].flatMap(listCreatorValues);
  const repair = {
    operation: 'RunNow' as const,
    by,
    authors: [],
    authorLabels,
  };
  return createRepairWorkflow(context, request, { workflow, repair });
}

/** Why the caller can't run a CronWorkflow now. Undefined if its namespace has no operators. */
export async function findRunNowRefusals(
  context: CallContext<
    Pick<
      RetryServices,
      'callers' | 'clock' | 'clusters' | 'namespacePermissions'
    >
  >,
  ref: WorkloadRef,
  cron: CronWorkflow,
): Promise<CronWorkflowView['refusals']> {
  const request = await resolveRequest(context, ref, { fresh: false });
  const workflow = buildSubmittedWorkflow(cron, context.clock.now());
  return (
    request && {
      run: findRepairRefusal(request, workflow)?.message,
      activeRun: findActiveWorkload(request.store, workflow),
    }
  );
}

/** Whether the caller may repair the jobs of a namespace. A job can still be refused. */
export async function isOperator(
  context: CallContext<
    Pick<RetryServices, 'callers' | 'clusters' | 'namespacePermissions'>
  >,
  ref: WorkloadRef,
): Promise<boolean> {
  const request = await resolveRequest(context, ref, { fresh: false });
  return request !== undefined && !findOperatorDenial(request);
}

async function resolveRequest(
  {
    clusters,
    callers,
    credentials,
    namespacePermissions,
  }: CallContext<
    Pick<RetryServices, 'callers' | 'clusters' | 'namespacePermissions'>
  >,
  ref: WorkloadRef,
  { fresh }: { fresh: boolean },
): Promise<RepairRequest | undefined> {
  const connection = findKnownConnection(clusters, ref);
  if (!connection?.operators) return undefined;
  const [person, { launchable }] = await Promise.all([
    callers.resolvePerson(credentials, fresh),
    namespacePermissions.authorize(
      credentials,
      {
        launchable: agentWorkloadCreatePermission,
      },
      { fresh },
    ),
  ]);
  // A repair is no launch: it needs an operator, which `findOperatorDenial` checks.
  const permitted = launchable.withHolders(EVERY_CALLER);
  return {
    store: getClusterOrThrow(clusters, ref.cluster),
    connection,
    person,
    permissionRefusal: permitted.findRefusal(ref, 'run this job now'),
  };
}
