import {
  findCronProblem,
  isCronEnabled,
  listCronTimes,
  type ClusterStore,
  type CronWorkflow,
} from '../../core';

const SKIPPED_TIMES = 2;

/** Why a CronWorkflow starts no runs although it should. The text has no values. */
export function findCronFailure(
  store: ClusterStore,
  cron: CronWorkflow,
  now: Date,
): string | undefined {
  if (!isCronEnabled(cron)) return undefined;
  const problem = findCronProblem(store, cron);
  if (problem)
    return `Argo can't submit its runs. ${
      problem.isFromArgo
        ? "Open the CronWorkflow for Argo's error"
        : problem.message
    }`;
  const blocking = findBlockingRun(store, cron, now);
  return (
    blocking &&
    `It has skipped two scheduled times, because its run ${blocking} is still active`
  );
}

/** Argo doesn't record what `Forbid` skips, so this counts the times that have passed since the active run started. */
function findBlockingRun(
  { externalWorkflows }: ClusterStore,
  cron: CronWorkflow,
  now: Date,
): string | undefined {
  const { metadata, spec, status } = cron;
  // With `when`, a team may schedule far more times than it expects runs.
  if (spec.concurrencyPolicy !== 'Forbid' || spec.when) return undefined;
  const active = Array.isArray(status?.active) ? status.active : [];
  return active.find(ref => {
    const workflow = externalWorkflows.get({
      namespace: metadata.namespace,
      name: ref?.name,
    });
    if (
      !workflow ||
      workflow.metadata.uid !== ref.uid ||
      workflow.status?.finishedAt
    )
      return false;
    const after = Math.max(
      Date.parse(
        workflow.status?.startedAt ?? workflow.metadata.creationTimestamp,
      ),
      Date.parse(status?.lastScheduledTime ?? '') || 0,
    );
    const times = listCronTimes(cron, {
      after: new Date(after),
      count: SKIPPED_TIMES,
    });
    const last = times?.[SKIPPED_TIMES - 1];
    return last !== undefined && last <= now;
  })?.name;
}
