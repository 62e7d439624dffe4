import { agentWorkloadReadPermission } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError } from '@backstage/errors';
import type { ReadContext } from '../../../core/api/artifacts/readArtifacts';
import { previewNewerRuns } from '../../../core/api/gates/listNewerRuns';
import type { WorkloadRef } from '../../../core/api/permissions/resource';
import { createWorkloadNotFoundError } from '../../../core/api/permissions/WorkloadPermissions';
import { CONTROL_PERMISSIONS } from '../../../core/api/control/buildRunControls';
import { assertMembershipKnown } from '../../../core/api/callers/CallerResolver';
import {
  readOwnWorkflow,
  toRerunRequest,
} from '../../../core/api/control/describeOutsideRun';
import {
  findOperatorDenial,
  type RepairRequest,
} from '../../../core/api/control/findRepairRefusal';
import { toArchivedResource } from '../../../core/api/read/WorkloadSnapshot';
import type { Workflow } from '../../../core/domain/argo/types';
import {
  listCreatorValues,
  readRetrierLabels,
} from '../../../core/domain/run/creatorLabels';
import { addSeconds } from '../../../core/domain/argo/effectiveSpec';
import {
  listRepairAuthors,
  type Repair,
} from '../../../core/domain/workload/repairs/Repair';
import {
  createWorkloadSeals,
  type WorkloadSeals,
} from '../../../core/domain/workload/seals/WorkloadSeals';
import { getClusterOrThrow } from '../../../core/kube/Clusters';
import { findKnownConnection } from '../../../core/kube/namespaces/getConnection';
import type { AttemptRecord } from '../../../core/storage/history/records';
import type { RetryServices } from '../services';

/** An outside run that an operator wants to repeat. It comes from the archive, because its workload may be gone. */
export interface OutsideRun extends RepairRequest {
  by: string;
  /** Of its latest attempt. */
  record: AttemptRecord;
  resource: ReturnType<typeof toArchivedResource>;
  status: AttemptRecord['status'];
  seals: WorkloadSeals;
  readWorkflow(): Promise<Workflow | undefined>;
}

/** Undefined unless this is an outside run in a namespace with operators. Throws unless the caller is one of them. */
export async function findOutsideRun(
  context: ReadContext<RetryServices>,
  ref: WorkloadRef,
): Promise<OutsideRun | undefined> {
  const connection = findKnownConnection(context.clusters, ref);
  if (!connection?.operators) return undefined;
  const store = getClusterOrThrow(context.clusters, ref.cluster);
  const live = context.liveWorkloads.find(ref);
  const uid = ref.uid ?? live?.stored.metadata.uid;
  const record = await context.history.findByName({ ...ref, uid });
  const workflowRef = (record ?? live?.stored)?.spec.orchestration.workflowRef;
  const resource = record ? toArchivedResource(record) : live?.resource;
  if (!resource || !workflowRef) return undefined;
  const caller = await context.callers.resolve(
    context.credentials,
    {
      readable: agentWorkloadReadPermission,
      runAgain: CONTROL_PERMISSIONS.runAgain,
    },
    { fresh: true },
  );
  if (!caller.readable.includes(resource))
    throw createWorkloadNotFoundError(ref);
  const request = toRerunRequest({ store, connection }, caller, resource);
  const by = assertOperator(request);
  // The database has also lost who chose and repeated a rebuilt run.
  if (!record || record.isRebuilt)
    throw new ConflictError(
      "History doesn't have this run's original record, so Backstage can't repeat it. Check that no earlier request has done so, and then use Argo",
    );
  const { namespace, workloadUid } = record;
  return {
    ...request,
    by,
    record,
    resource: toArchivedResource(record),
    status: { ...record.status, phase: record.phase },
    seals: createWorkloadSeals(context.sealer, store.clusterUid, {
      metadata: { namespace, uid: workloadUid },
    }),
    readWorkflow: () =>
      readOwnWorkflow(
        store,
        { namespace, name: workflowRef.name },
        workflowRef.uid,
      ),
  };
}

/** Returns the operator's entity ref. */
export function assertOperator(request: RepairRequest): string {
  const { person, connection } = request;
  if (person) assertMembershipKnown(person, connection.operators ?? []);
  const denial = findOperatorDenial(request);
  if (denial) throw denial;
  return person?.userEntityRef ?? '';
}

/** What a repetition inherits from all attempts of the run, and from the runs that it repeated. */
export async function inheritFromRun(
  { history, repairs }: ReadContext<RetryServices>,
  { record, seals }: OutsideRun,
  workflow: Workflow,
): Promise<Required<Pick<Repair, 'authors' | 'authorLabels' | 'since'>>> {
  const records = await history.listAttemptBriefs(seals.scope);
  const earlier = await repairs.list({
    ...workflow.metadata,
    clusterUid: record.clusterUid,
  });
  const labels = [
    ...listCreatorValues(workflow),
    ...readRetrierLabels(workflow),
    ...records.flatMap(({ status }) => status.retriedBy?.labels ?? []),
    ...earlier.flatMap(({ authorLabels }) => authorLabels),
  ];
  const authors = records.flatMap(each => each.authors ?? []);
  const { creationTimestamp } = workflow.metadata;
  return {
    authors: [...new Set([...authors, ...listRepairAuthors(earlier)])],
    authorLabels: [...new Set(labels)],
    // A second later, so that the run doesn't count as newer than its own repetition.
    since:
      earlier[0]?.since ??
      addSeconds(creationTimestamp, 1) ??
      creationTimestamp,
  };
}

/** The newer runs of the template, which the repetition could undo. */
export async function findNewerRuns(
  context: ReadContext<RetryServices>,
  run: OutsideRun,
  workflow: Workflow,
): ReturnType<typeof previewNewerRuns> {
  const { record } = run;
  const { since } = await inheritFromRun(context, run, workflow);
  const own = { ...run, ...record, uid: record.workloadUid };
  return previewNewerRuns(context, own, {
    ...record,
    lineage: { authors: [], since },
  });
}
