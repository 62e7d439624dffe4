import {
  type CronWorkflow,
  findSubmissionError,
} from '../domain/argo/cronWorkflow';
import {
  findBlockingRun,
  findUnscheduledReason,
} from '../domain/argo/missedCronTimes';
import { findMissingTemplate } from '../domain/argo/templates/findMissingTemplate';
import type { ClusterStore } from './ClusterStore';

export interface CronProblem {
  message: string;
  /** Argo's text can quote values. */
  isFromArgo: boolean;
}

/**
 * Why a CronWorkflow can't start runs. Argo stores an error only at a scheduled time, and never for a CronWorkflow that was
 * invalid when its controller first saw it. So the backend looks for the templates itself.
 */
export function findCronProblem(
  {
    templates,
    connectedClusterTemplates: shared,
    externalWorkflows,
  }: ClusterStore,
  cron: CronWorkflow,
  now: Date,
): CronProblem | undefined {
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
      return isCurrent ? cache?.get(ref) ?? 'missing' : 'unknown';
    },
  );
  if (missing)
    return {
      message: `The ${missing.kind} ${missing.name} doesn't exist`,
      isFromArgo: false,
    };
  const error = findSubmissionError(cron);
  if (error !== undefined) return { message: error, isFromArgo: true };
  // While the watch fails, a run that has ended still looks active.
  const getWorkflow = (name: string) =>
    externalWorkflows.getNamespaceProblem(namespace)
      ? undefined
      : externalWorkflows.get({ namespace, name });
  const blocking = findBlockingRun(cron, getWorkflow, now);
  const message = blocking
    ? `It has skipped at least two scheduled times, because its run ${blocking} is still active`
    : findUnscheduledReason(cron, now);
  return message === undefined ? undefined : { message, isFromArgo: false };
}
