import type { CronWorkflow } from '../../core/domain/argo/cronWorkflow';
import { isExternalRun } from '../../core/domain/workload/externalRun';
import { getProposalError } from '../../core/domain/workload/gates/invalidProposal';
import { computeStanding } from '../../core/domain/workload/standing';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { findCronProblem } from '../../core/kube/findCronProblem';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import type { AttemptRecord } from '../../core/storage/history/records';
import type { NotifierContext } from './NotifierContext';
import { getRunSeriesKey } from './seriesKeys';

/** Notes how a run has ended, if its owner may have to hear of it. */
export async function trackRunEnd(
  context: NotifierContext,
  run: AttemptRecord,
): Promise<void> {
  const { store, options } = context;
  const { clusterUid, workloadUid, attempt, namespace, finishedAt } = run;
  const connection = getConnection(store, namespace);
  if (!run.ended || !finishedAt || !(connection?.showAllRuns || run.schedule))
    return;
  const outcome = await assessEnd(context, run);
  if (!outcome) return;
  await options.series.put({
    ...outcome,
    clusterUid,
    namespace,
    series: getRunSeriesKey(run, connection),
    run: { workloadUid, attempt },
    at: finishedAt,
  });
  context.onSeriesChange();
}

/** Undefined if the run says nothing about its series, such as one that was rejected or deleted. */
async function assessEnd(
  context: NotifierContext,
  run: AttemptRecord,
): Promise<{ isFailing: boolean; problem?: string } | undefined> {
  const { store } = context;
  const cron = findCronWorkflow(store, run);
  // A requester hears of their own failure, but their success is a recovery too.
  if (
    computeStanding({ ...run.status, phase: run.phase }).state === 'Completed'
  )
    // It may have started before its CronWorkflow broke.
    return cron && findCronProblem(store, cron, context.options.clock.now())
      ? undefined
      : { isFailing: false };
  if (run.requester) return undefined;
  if (hasFailed(run)) return { isFailing: true };
  if (!wasReplaced(store, run)) return undefined;
  const previous = await findPreviousRun(context, run);
  if (!previous || !wasReplaced(store, previous)) return undefined;
  return {
    isFailing: true,
    problem:
      cron || run.schedule
        ? 'Two runs in a row were replaced by the next one before they ended'
        : 'Two runs in a row were stopped in Argo before they ended',
  };
}

function hasFailed(run: AttemptRecord): boolean {
  const { state, standing } = computeStanding({
    ...run.status,
    phase: run.phase,
  });
  if (state !== 'Failed' || standing) return false;
  // An invalid proposal has a notification of its own.
  if (run.schedule) return !getProposalError(run.status);
  return hasReason(run, 'RunFailed');
}

/** Argo leaves no sign of why it terminated a run. If the backend can't read the CronWorkflow, any such end counts. */
function wasReplaced(store: ClusterStore, run: AttemptRecord): boolean {
  const { schedule, trigger, status } = run;
  if (!hasReason(run, 'Stopped')) return false;
  if (schedule) return status.stopRequest?.by === `the schedule ${schedule}`;
  if (!isExternalRun(run) || !trigger?.cronWorkflow || status.stopRequest)
    return false;
  return store.resolve(run.namespace, ['cronWorkflows']).isListed
    ? findCronWorkflow(store, run)?.spec?.concurrencyPolicy === 'Replace'
    : true;
}

function hasReason({ status }: AttemptRecord, reason: string): boolean {
  return status.conditions?.some(each => each.reason === reason) ?? false;
}

function findCronWorkflow(
  { cronWorkflows }: ClusterStore,
  { namespace, trigger }: AttemptRecord,
): CronWorkflow | undefined {
  const name = trigger?.cronWorkflow;
  return name ? cronWorkflows.get({ namespace, name }) : undefined;
}

async function findPreviousRun(
  { options }: NotifierContext,
  { cluster, namespace, name, createdAt, schedule, trigger }: AttemptRecord,
): Promise<AttemptRecord | undefined> {
  const { items } = await options.history.list({
    cronWorkflow: trigger?.cronWorkflow,
    filter: {
      allOf: [
        { column: 'cluster', values: [cluster] },
        { column: 'namespace', values: [namespace] },
        ...(schedule ? [{ schedule }] : []),
        { createdUntil: createdAt },
        { not: { column: 'name', values: [name] } },
      ],
    },
    sort: '-created',
    limit: 1,
    maxTotal: 1,
  });
  return items[0];
}
