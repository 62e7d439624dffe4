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
  findRuleRefusal,
  type RepairRequest,
} from '../../../core/api/control/findRepairRefusal';
import type { CronWorkflow } from '../../../core/domain/argo/cronWorkflow';
import type { Workflow } from '../../../core/domain/argo/types';
import { listCreatorValues } from '../../../core/domain/run/creatorLabels';
import { buildSubmittedWorkflow } from '../../../core/domain/workload/repairs/buildNewWorkflow';
import { getClusterOrThrow } from '../../../core/kube/Clusters';
import type { ClusterStore } from '../../../core/kube/ClusterStore';
import {
  findKnownConnection,
  getConnection,
} from '../../../core/kube/namespaces/getConnection';
import { requireNamespace } from '../../../core/kube/namespaces/requireNamespace';
import type { CallContext } from '../../../core/api/callers/CallerResolver';
import type { RepairServices, RetryServices } from '../services';
import { assertOperator } from './OutsideRun';
import {
  createRepairWorkflow,
  findEarlierResult,
  withRequestName,
} from './writeRepair';

/** An operator's request to run a CronWorkflow. */
export interface CronRequest extends RepairRequest {
  cron: CronWorkflow;
  by: string;
}

/** Submits a CronWorkflow's Workflow, as `argo submit --from` does. */
export async function runCronWorkflow(
  context: CallContext<RetryServices>,
  ref: WorkloadRef,
  idempotencyKey: string,
): Promise<RequestResult> {
  const request = await authorizeCronRun(context, ref);
  const { cron, by } = request;
  const workflow = withRequestName(
    buildSubmittedWorkflow(cron, context.clock.now()),
    [by, cron.metadata.uid, idempotencyKey],
  );
  return submitCronRun(context, request, workflow);
}

/** Throws unless the CronWorkflow exists, and the caller may read it. */
export async function readCronWorkflow(
  context: CallContext<Pick<RetryServices, 'clusters' | 'permissions'>>,
  ref: WorkloadRef,
  access: 'read' | 'write',
): Promise<{ store: ClusterStore; cron: CronWorkflow }> {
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
  if (access === 'write')
    requireNamespace(store, ref.namespace, access, { isHidden, notFound });
  if (isHidden() || !getConnection(store, ref.namespace)) throw notFound();
  const cron = store.cronWorkflows.get(ref);
  if (!cron) {
    requireNamespace(store, ref.namespace, 'read', {
      kinds: ['cronWorkflows'],
    });
    throw notFound();
  }
  return { store, cron };
}

/** Throws unless the caller is an operator of the CronWorkflow's namespace. Its Workflow can still be refused. */
export async function authorizeCronRun(
  context: CallContext<
    Pick<
      RetryServices,
      'callers' | 'clusters' | 'namespacePermissions' | 'permissions'
    >
  >,
  ref: WorkloadRef,
  argoCommand = `argo submit --from cronwf/${ref.name}`,
): Promise<CronRequest> {
  const { cron } = await readCronWorkflow(context, ref, 'write');
  const request = await resolveOperatorRequest(context, ref, { fresh: true });
  if (!request)
    throw new ConflictError(
      `The connection of ${ref.namespace} has no operators. Use ${argoCommand}`,
    );
  return { ...request, cron, by: assertOperator(request) };
}

/** Creates the Workflow, unless one with its name was created before. `prepare` runs right before the write. */
export async function submitCronRun(
  services: RepairServices,
  request: CronRequest,
  workflow: Workflow,
  prepare?: () => Promise<void>,
): Promise<RequestResult> {
  const { cron, by } = request;
  const earlier = await findEarlierResult(services, request, workflow);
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
  return createRepairWorkflow(services, request, { workflow, repair }, prepare);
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
  const request = await resolveOperatorRequest(context, ref, { fresh: false });
  if (!request) return undefined;
  const workflow = buildSubmittedWorkflow(cron, context.clock.now());
  const activeRun = findActiveWorkload(request.store, workflow);
  return {
    run: findRepairRefusal(request, workflow)?.message,
    activeRun,
    ...(activeRun &&
      !findRuleRefusal(request, workflow) && { allowsBackfill: true }),
  };
}

/** Why the caller may not repair the jobs of a namespace. Without a reason, a job can still be refused. */
export async function findOperatorRefusal(
  context: CallContext<
    Pick<RetryServices, 'callers' | 'clusters' | 'namespacePermissions'>
  >,
  ref: WorkloadRef,
  options = { fresh: false },
): Promise<Error | undefined> {
  const request = await resolveOperatorRequest(context, ref, options);
  return request
    ? findOperatorDenial(request)
    : new ConflictError(
        `The connection of ${ref.namespace} has no operators. Ask an administrator to add some`,
      );
}

/** Undefined if the namespace has no operators. */
export async function resolveOperatorRequest(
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
    permissionRefusal: permitted.findRefusal(ref, 'run or suspend this job'),
  };
}
