import { ConflictError } from '@backstage/errors';
import { findActiveWorkload } from '../../core/api/control/findRepairRefusal';
import type { Workflow } from '../../core/domain/argo/types';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { hasStatus } from '../../core/kube/errors';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import { describeUnreadableTemplates } from '../../core/kube/templates';
import { hasErrorName } from '../../core/runtime/hasErrorName';
import { submitCronRun, toRepairTarget, type CronRequest } from '../retry';
import {
  findTime,
  withTime,
  type Backfill,
  type BackfillTime,
} from './Backfill';
import { buildBackfillWorkflow } from './buildBackfillWorkflow';
import { checkStarter } from './checkStarter';
import { findOtherWork } from './findOtherWork';
import type { BackfillServices } from './services';

/** A refusal ends the backfill, and a delay passes by itself. */
export type Obstacle = { refusal: string } | { delay: string };

/** Starts the run of the next time, unless something is in the way. Rejects during an outage. */
export async function startTime(
  services: BackfillServices,
  store: ClusterStore,
  backfill: Backfill,
  next: BackfillTime,
): Promise<Obstacle | undefined> {
  const { namespace, name, uid } = backfill.cron;
  const connection = getConnection(store, namespace);
  if (!connection?.operators)
    return {
      refusal: `The namespace ${namespace} is no longer connected with operators`,
    };
  const { problem } = store.resolve(namespace, ['cronWorkflows']);
  if (problem && problem.reason !== 'Terminating')
    return {
      delay:
        "The backend can't read the CronWorkflow, and will retry. If this continues, ask an administrator to check the Setup page",
    };
  const cron = store.cronWorkflows.get({ namespace, name });
  if (cron?.metadata.uid !== uid)
    return { refusal: 'The CronWorkflow was deleted' };
  const workflow = buildBackfillWorkflow(cron, backfill, next);
  const place = { store, connection, cron, by: backfill.startedBy };
  const obstacle = await findInterruption(services, place, backfill, workflow);
  if (obstacle) return obstacle;
  const { activeRun, isSettled } = await findOtherWork(
    services,
    store,
    backfill,
    next.time,
  );
  // After a lost answer, the active run is the backfill's own.
  if (activeRun && !(await store.readWorkflow(workflow.metadata)))
    return {
      delay: `The next time already has an active run, so the backfill waits for ${activeRun}`,
    };
  if (isSettled && !(await store.readWorkflow(workflow.metadata))) {
    await services.backfills.update(backfill.id, current => ({
      ...withTime(current, { ...next, state: 'Skipped' }),
      delay: undefined,
    }));
    services.backfills.announce();
    return undefined;
  }
  const request = await checkStarter(services, place, workflow);
  if (request instanceof Error) return toObstacle(place, request);
  return submitTime(services, request, { backfill, next, workflow });
}

/** What stands in the way of anybody's backfill. */
async function findInterruption(
  { stops, execution: { restores } }: BackfillServices,
  request: CronRequest,
  { createdAt, restoredAt }: Backfill,
  workflow: Workflow,
): Promise<Obstacle | undefined> {
  const { store } = request;
  const { periods, blocker } = await stops.getCached(
    toRepairTarget(request, workflow),
  );
  // Also one that was released while the backfill waited. Whoever releases a stop doesn't expect old work to go on.
  const stop = periods.find(
    ({ releasedAt }) =>
      !releasedAt || Date.parse(releasedAt) > Date.parse(createdAt),
  );
  if (stop) return { refusal: stop.message };
  if (blocker) return { delay: blocker };
  const active = findActiveWorkload(store, workflow);
  if (active)
    return {
      delay: `The CronWorkflow allows one run at a time, so the backfill waits for ${active}`,
    };
  await restores.detectRestore(store.name);
  return (await restores.restoredAt(store.clusterUid)) === restoredAt
    ? undefined
    : {
        refusal:
          "The database was restored from a backup, so further times may already have run. Check the job's runs before you start another backfill",
      };
}

function toObstacle(
  { store, connection }: CronRequest,
  error: Error,
): Obstacle {
  if (hasErrorName(error, 'ServiceUnavailableError'))
    return { delay: error.message };
  // The start rules also refuse a template that is only unreadable.
  const delay =
    error instanceof ConflictError &&
    describeUnreadableTemplates(store, connection.namespace);
  return delay ? { delay } : { refusal: error.message };
}

async function submitTime(
  services: BackfillServices,
  request: CronRequest,
  {
    backfill: { id },
    next,
    workflow,
  }: { backfill: Backfill; next: BackfillTime; workflow: Workflow },
): Promise<Obstacle | undefined> {
  const { backfills, clock, execution } = services;
  const claimed: BackfillTime = {
    ...next,
    state: 'Running',
    workflow: workflow.metadata.name,
    claimedAt: clock.now().toISOString(),
  };
  // A Stop writes to the same row, so it comes either before the claim or after the time has begun.
  const claim = async () => {
    await backfills.update(id, current => {
      const isNext = findTime(current, 'NotStarted')?.time === next.time;
      if (current.end || !isNext || findTime(current, 'Running'))
        throw new ConflictError('The backfill has just changed');
      return withTime(current, claimed);
    });
    execution.restores.advanceSoon(request.store.name);
  };
  try {
    const { workload: run } = await submitCronRun(
      services,
      request,
      workflow,
      claim,
    );
    // Without a workload, an earlier try has created the Workflow, and Argo has deleted it.
    const started: BackfillTime = run
      ? { ...claimed, run }
      : { ...claimed, state: 'Unknown' };
    await backfills.update(id, current => ({
      ...withTime(current, started),
      delay: undefined,
    }));
    return undefined;
  } catch (error) {
    // The API server's reason can quote values, which not every reader of the job may see.
    if (isRefusedByCluster(error))
      return {
        refusal:
          'The Kubernetes API refused to create its Workflow. Run now shows why',
      };
    if (!(error instanceof ConflictError)) throw error;
    // Somebody else was faster, with a run or with a stop. The next reconcile sees which.
    return { delay: error.message };
  }
}

function isRefusedByCluster(error: unknown): boolean {
  return (
    hasStatus(error, 400, 403, 422) ||
    (error instanceof Error && isRefusedByCluster(error.cause))
  );
}
