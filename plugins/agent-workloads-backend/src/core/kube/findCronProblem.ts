import {
  type CronWorkflow,
  findSubmissionError,
  isCronEnabled,
  readCronSchedules,
} from '../domain/argo/cronWorkflow';
import { readScheduledTime } from '../domain/argo/scheduledTime';
import { findMissingTemplate } from '../domain/argo/templates/findMissingTemplate';
import { findStartProblem } from '../domain/job/findStartProblem';
import { type Job, type JobHealth, type JobTiming } from '../domain/job/Job';
import { isStartedByArgo } from '../domain/job/subjects';
import { findLatestMs } from '../domain/time';
import { getExternalWorkloadName } from '../domain/workload/externalRun';
import type { ClusterStore } from './ClusterStore';

/** Why a CronWorkflow starts no runs. Unlike its state, this also says what will keep a suspended one from starting. */
export function findCronProblem(
  store: ClusterStore,
  cron: CronWorkflow,
  now: Date,
  job: Pick<Job, 'record' | 'runs'>,
): Pick<JobHealth, 'message' | 'isFromArgo'> {
  return findStartProblem(readCronTiming(store, cron), job, now);
}

/** Argo's minimal CRDs accept any type in each field. */
export function readCronTiming(
  store: ClusterStore,
  cron: CronWorkflow,
): JobTiming {
  const { metadata, spec, status } = cron;
  const { refusal, ...times } = readCronSchedules(cron);
  const lastScheduledAt = status?.lastScheduledTime ?? undefined;
  return {
    ...times,
    ...(!isCronEnabled(cron) && {
      pausedState: status?.phase === 'Stopped' ? 'Stopped' : 'Suspended',
    }),
    refusal: findRefusal(store, cron, refusal),
    isConditional: Boolean(spec?.when),
    handledAtMs: findLatestMs([metadata.creationTimestamp, lastScheduledAt]),
    lastScheduledAt,
    // Argo writes the status at every scheduled time, which raises the generation.
    isUntouched: metadata.generation === 1 && !lastScheduledAt,
    ...(spec?.concurrencyPolicy === 'Forbid' && {
      forbid: { blockingRun: findActiveRun(store, cron) },
    }),
    advice:
      "Check it with argo cron lint, and check that Argo's controller runs and serves this namespace",
  };
}

/**
 * Argo stores an error only at a scheduled time, and never for a CronWorkflow that was invalid when its controller first
 * saw it. So the backend checks the schedules and looks for the templates itself.
 */
function findRefusal(
  { templates, connectedClusterTemplates: shared }: ClusterStore,
  cron: CronWorkflow,
  scheduleRefusal: string | undefined,
): JobTiming['refusal'] {
  const { namespace } = cron.metadata;
  const missing = findMissingTemplate(
    cron.spec?.workflowSpec,
    (name, clusterScope) => {
      const [cache, ref] = clusterScope
        ? [shared, { namespace: '', name }]
        : [templates, { namespace, name }];
      const isCurrent =
        cache?.hasSynced(ref.namespace) &&
        !cache.getNamespaceProblem(ref.namespace);
      return isCurrent ? (cache?.get(ref) ?? 'missing') : 'unknown';
    },
  );
  if (missing)
    return {
      message: `The ${missing.kind} ${missing.name} doesn't exist`,
      failsEveryRun: true,
    };
  if (scheduleRefusal) return { message: scheduleRefusal };
  const message = findSubmissionError(cron);
  return message === undefined ? undefined : { message, isFromArgo: true };
}

function findActiveRun(
  { externalWorkflows }: ClusterStore,
  { metadata: { namespace, name }, status }: CronWorkflow,
): NonNullable<JobTiming['forbid']>['blockingRun'] {
  // While the watch fails, a run that has ended still looks active.
  if (externalWorkflows.getNamespaceProblem(namespace)) return undefined;
  const active = Array.isArray(status?.active) ? status.active : [];
  const [run] = active.flatMap(ref => {
    const workflow = externalWorkflows.get({ namespace, name: ref?.name });
    if (!workflow || workflow.metadata.uid !== ref.uid) return [];
    if (workflow.status?.finishedAt) return [];
    const scheduledTime = readScheduledTime(workflow.metadata);
    return {
      name: ref.name,
      workload: getExternalWorkloadName(ref),
      startedAt:
        workflow.status?.startedAt ?? workflow.metadata.creationTimestamp,
      isExtra:
        scheduledTime !== undefined &&
        !isStartedByArgo(name, ref.name, scheduledTime),
    };
  });
  return run;
}
