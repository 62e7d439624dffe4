import {
  isFinalPhase,
  LABELS,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError } from '@backstage/errors';
import type { Workflow } from '../../domain/argo/types';
import { wasRetried } from '../../domain/workload/externalRun';
import { INSTANCE_ID_LABEL } from '../../domain/workload/launch/buildWorkflow';
import { buildResubmittedWorkflow } from '../../domain/workload/repairs/buildNewWorkflow';
import {
  findAttemptRepair,
  type Repair,
} from '../../domain/workload/repairs/Repair';
import type { ClusterStore } from '../../kube/ClusterStore';
import type { ControlServices } from './services';
import { CONTROL_VERBS } from './buildRunControls';
import type { CallerWith } from '../callers/CallerResolver';
import {
  findActiveWorkload,
  findOperatorDenial,
  findRepairRefusal,
  type RepairRequest,
} from './findRepairRefusal';
import type { WorkloadSnapshot } from '../read/WorkloadSnapshot';

type OutsideRun = Pick<WorkloadSnapshot, 'resource' | 'status'>;

export const GATE_HAS_OPENED =
  "A gate of this run has opened, and a retry wouldn't ask its approvers again. Run it again instead";
const IS_ARCHIVED = 'The run is only in History';

/** Adds who started an outside run from Backstage, and what the caller can do once it has ended. */
export async function describeOutsideRun(
  services: Pick<ControlServices, 'clusters' | 'repairs'>,
  snapshot: WorkloadSnapshot,
  detail: WorkloadDetail,
  caller?: CallerWith<'runAgain'>,
): Promise<WorkloadDetail> {
  const { resource, spec, status, clusterUid, attempt } = snapshot;
  const { workflowRef } = spec.orchestration;
  const store = services.clusters.get(resource.cluster);
  if (!workflowRef || !detail.external || !store) return detail;
  const ref = { namespace: resource.namespace, name: workflowRef.name };
  const repairs = await services.repairs.list({ clusterUid, ...ref });
  const repair = findAttemptRepair(repairs, { ...status, attempt });
  const external = {
    ...detail.external,
    ...(repair && { repair: { operation: repair.operation, by: repair.by } }),
  };
  const found = store.resolve(ref.namespace, ['externalWorkflows']);
  if (!caller || !isFinalPhase(status.phase) || found.kind !== 'connected')
    return { ...detail, external };
  const { connection } = found;
  // No cache keeps the Workflow of an ended outside run.
  const workflow =
    store.problem || found.problem
      ? 'unread'
      : await readOwnWorkflow(store, ref, workflowRef.uid).catch(
          () => 'unread' as const,
        );
  if (workflow === 'unread')
    // Only a guess, because several controllers can share a namespace.
    return {
      ...detail,
      external: { ...external, instanceID: connection.instanceID },
    };
  const instanceID = workflow?.metadata.labels?.[INSTANCE_ID_LABEL];
  const shown = {
    ...detail,
    external: {
      ...external,
      ...(workflow ? { instanceID } : { workflowDeleted: true }),
    },
  };
  if (!connection.operators) return shown;
  const request = toRerunRequest({ store, connection }, caller, resource);
  const [runAgain, retry] = (['RunAgain', 'Retry'] as const).map(
    operation =>
      findRerunRefusal(request, snapshot, workflow, operation)?.message,
  );
  const { refusals = { stop: IS_ARCHIVED, delete: IS_ARCHIVED } } =
    detail.controls ?? {};
  return {
    ...shown,
    external: {
      ...shown.external,
      hasOperators: true,
      activeRun: workflow && findActiveWorkload(store, workflow),
    },
    controls: {
      specDigest: '',
      specChanges: {},
      ...detail.controls,
      refusals: { ...refusals, runAgain, retry },
    },
  };
}

/** Undefined if it is gone, or another has its name. */
export async function readOwnWorkflow(
  store: ClusterStore,
  ref: { namespace: string; name: string },
  uid: string,
): Promise<Workflow | undefined> {
  const workflow = await store.readWorkflow(ref);
  return workflow?.metadata.uid === uid ? workflow : undefined;
}

export function toRerunRequest(
  place: Pick<RepairRequest, 'store' | 'connection'>,
  { person, runAgain }: CallerWith<'runAgain'>,
  resource: OutsideRun['resource'],
): RepairRequest {
  return {
    ...place,
    person,
    permissionRefusal: runAgain.findRefusal(resource, CONTROL_VERBS.runAgain),
  };
}

/** Why the caller can't run an outside run again or retry it. A retry has further checks, which only its dialog makes. */
export function findRerunRefusal(
  request: RepairRequest,
  { resource, status }: OutsideRun,
  workflow: Workflow | undefined,
  operation: Exclude<Repair['operation'], 'RunNow'>,
): Error | undefined {
  const { owner } = request.connection;
  const refuse = (message: string) =>
    findOperatorDenial(request) ?? new ConflictError(message);
  if (status.phase !== 'Failed')
    return refuse('Only a failed outside run can be repeated from Backstage');
  if (resource.owner?.toLowerCase() !== owner.toLowerCase())
    return refuse(`This run is from before its namespace belonged to ${owner}`);
  if (!workflow || workflow.metadata.deletionTimestamp)
    return refuse("The run's Workflow has been deleted");
  if (wasRetried(workflow, status))
    return refuse(
      `Its Workflow ${workflow.metadata.name} has been retried since. Search for that name to find the newer attempt`,
    );
  // Anybody can write a workload that refers to a launched run's Workflow.
  if (workflow.metadata.labels?.[LABELS.workloadUid] !== undefined)
    return refuse(
      'Backstage launched this Workflow. Repeat it from its own page',
    );
  if (operation === 'RunAgain')
    return findRepairRefusal(request, buildResubmittedWorkflow(workflow));
  return status.gates?.length
    ? refuse(GATE_HAS_OPENED)
    : findRepairRefusal(request, workflow);
}
