import type { CronWorkflow } from '../../core/domain/argo/cronWorkflow';
import { describeFailedSteps } from '../../core/domain/job/describeFailedSteps';
import type { RunOutcome } from '../../core/domain/job/jobResults';
import { computeWorkMs } from '../../core/domain/run/runTime';
import { computeStanding } from '../../core/domain/workload/standing';
import { describeCauseKind } from '../../core/domain/workload/stepCause';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { findOwnRuns } from '../../core/kube/findJobOrigin';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import type { AttemptRecord } from '../../core/storage/history/records';
import { recordForJob, type TrackingContext } from './recordForJob';
import { toPublicText } from './toPublicText';

/** Adds the end of a run to the record of its job. `reportedTo` gets a notification about the run itself. */
export async function trackRunEnd(
  context: TrackingContext,
  run: AttemptRecord,
  circumstances: { reportedTo?: string; isImported?: boolean },
): Promise<void> {
  const { namespace, finishedAt: at, startedAt = run.createdAt } = run;
  const connection = getConnection(context.store, namespace);
  if (!run.ended || !at || !(connection?.showAllRuns || run.schedule)) return;
  const { state } = computeStanding({ ...run.status, phase: run.phase });
  const steps =
    state === 'Completed' ? describeFailedSteps(run.nodes) : undefined;
  // Whoever launches a template hears of its failure.
  const reason =
    (!run.requester || run.schedule) &&
    (steps?.isFailure ? steps.text : await findFailureReason(context, run));
  let outcome: RunOutcome = { outcome: 'other', at };
  if (reason)
    outcome = {
      outcome: 'failure',
      at,
      startedAt,
      reason,
      ...circumstances,
      // Its requester has heard of a success.
      ...(steps && { reportedTo: undefined }),
      ...(run.isRebuilt && { isImported: true }),
    };
  else if (state === 'Completed' && !steps?.isFailure) {
    const ms = computeWorkMs({ startedAt, steps: run.nodes }, new Date(at));
    outcome = {
      outcome: 'success',
      at,
      startedAt,
      seconds: Math.round(ms / 1000),
      failedSteps: steps?.text,
      isRebuilt: run.isRebuilt,
    };
  }
  await recordForJob(context, run, outcome);
}

/** Undefined if the run doesn't count against its job, such as one that was rejected. */
async function findFailureReason(
  context: TrackingContext,
  run: AttemptRecord,
): Promise<string | undefined> {
  const { store } = context;
  if (hasFailed(run))
    return toPublicText(run, run.status.message || 'The run failed');
  if (!wasCutShort(run)) return undefined;
  const previous = await findPreviousRun(context, run);
  if (!previous || !wasCutShort(previous)) return undefined;
  const isCertain =
    run.schedule ||
    findCronWorkflow(store, run)?.spec?.concurrencyPolicy === 'Replace';
  const how = isCertain ? 'replaced by the next one' : 'stopped in Argo';
  const cause = describeCauseKind(run.status);
  return `Two runs in a row were ${how} before they ended${
    cause ? ` (${cause})` : ''
  }`;
}

function hasFailed(run: AttemptRecord): boolean {
  const { state, standing } = computeStanding({
    ...run.status,
    phase: run.phase,
  });
  if (state !== 'Failed' || standing) return false;
  return run.schedule !== undefined || hasReason(run, 'RunFailed');
}

/** True if its schedule replaced it, or if it is a CronWorkflow's, and was stopped in Argo. Argo leaves no sign of why. */
function wasCutShort(run: AttemptRecord): boolean {
  const { schedule, trigger, status } = run;
  if (!hasReason(run, 'Stopped')) return false;
  if (schedule) return status.stopRequest?.by === `the schedule ${schedule}`;
  return Boolean(trigger?.cronWorkflow) && !status.stopRequest;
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
  { options, store }: TrackingContext,
  { cluster, namespace, name, createdAt, schedule, trigger }: AttemptRecord,
): Promise<AttemptRecord | undefined> {
  const cronWorkflow = trigger?.cronWorkflow;
  const own = findOwnRuns(store, { namespace, schedule, cronWorkflow });
  const { items } = await options.history.list({
    cronWorkflow,
    filter: {
      allOf: [
        { column: 'cluster', values: [cluster] },
        { column: 'namespace', values: [namespace] },
        ...(schedule ? [{ schedule }] : []),
        own ?? { allOf: [] },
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
