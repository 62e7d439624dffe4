import { findLabeledUsers } from '../../core/api/callers/findLabeledUsers';
import type { Workflow } from '../../core/domain/argo/types';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import { listCreatorValues } from '../../core/domain/run/creatorLabels';
import {
  listRepairAuthors,
  mayHaveRepair,
} from '../../core/domain/workload/repairs/Repair';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { hasErrorName } from '../../core/runtime/hasErrorName';
import type { ExternalRunServices } from './services';
import { buildExternalWorkload } from './buildExternalWorkload';
import { readCronSchedules } from '../../core/domain/argo/cronWorkflow';
import { readTrigger } from '../../core/domain/run/triggerLabels';

/** Creates the workload that follows a Workflow, unless it exists. */
export async function createExternalWorkload(
  services: Pick<ExternalRunServices, 'auth' | 'catalog' | 'repairs'>,
  store: ClusterStore,
  {
    workflow,
    connection,
    isImported,
  }: { workflow: Workflow; connection: Connection; isImported?: boolean },
): Promise<void> {
  const { clusterUid } = store;
  const repairs = mayHaveRepair(workflow)
    ? await services.repairs.list({ ...workflow.metadata, clusterUid })
    : [];
  const creators = await findLabeledUsers(
    services,
    listCreatorValues(workflow),
  );
  const authors = [...new Set([...creators, ...listRepairAuthors(repairs)])];
  const workload = buildExternalWorkload(workflow, connection, {
    authors,
    isImported,
    timeZone: findCronTimeZone(store, workflow),
  });
  try {
    // eslint-disable-next-line no-restricted-syntax -- This workload starts nothing, so it needs no admission.
    await store.createWorkload(workload, { dryRun: false });
  } catch (error) {
    if (
      !hasErrorName(error, 'ConflictError') ||
      !(await store.readWorkload(workload.metadata))
    )
      throw error;
  }
}

/** A schedule can have its own zone, with `CRON_TZ`. */
function findCronTimeZone(
  { cronWorkflows }: ClusterStore,
  { metadata }: Workflow,
): string | undefined {
  const { cronWorkflow: name = '' } = readTrigger(metadata);
  const cron = cronWorkflows.get({ namespace: metadata.namespace, name });
  const [schedule] = (cron && readCronSchedules(cron).schedules) ?? [];
  return schedule && 'timeZone' in schedule ? schedule.timeZone : undefined;
}
