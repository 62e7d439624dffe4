import type { CronWorkflowView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  isCronEnabled,
  listCronSchedules,
  listCronTimes,
  type CronWorkflow,
} from '../../core/domain/argo/cronWorkflow';
import { toKubeTimestamp } from '../../core/domain/time';
import { isShownRun } from '../../core/domain/workload/externalRun';
import type { LiveCron } from './LiveCron';

interface Facts extends Pick<CronWorkflowView, 'lastRuns' | 'problem'> {
  now: Date;
  nextRunCount: number;
  pipelineTitle?: string;
}

/** Argo's minimal CRDs accept any type in each field, so this passes none on unchecked. */
export function toCronView(
  { cron, resource, pipeline, run, connection }: LiveCron,
  { now, nextRunCount, pipelineTitle, ...facts }: Facts,
): CronWorkflowView {
  const { metadata, spec, status } = cron;
  const { concurrencyPolicy: policy, timezone, when } = spec ?? {};
  const times = isCronEnabled(cron)
    ? listCronTimes(cron, { after: now, count: nextRunCount })
    : [];
  return {
    ...resource,
    ...facts,
    uid: metadata.uid,
    createdAt: metadata.creationTimestamp,
    pipeline: { ...pipeline, title: pipelineTitle },
    schedules: listCronSchedules(cron),
    ...(timezone && { timeZone: String(timezone) }),
    concurrencyPolicy:
      policy === 'Forbid' || policy === 'Replace' ? policy : 'Allow',
    ...(when && { isConditional: true }),
    state: getState(cron),
    nextRuns: times?.map(toKubeTimestamp),
    running: Array.isArray(status?.active) ? status.active.length : 0,
    ...(!isShownRun(run, connection) && { isExcluded: true }),
  };
}

function getState(cron: CronWorkflow): CronWorkflowView['state'] {
  if (isCronEnabled(cron)) return 'Active';
  return cron.status?.phase === 'Stopped' ? 'Stopped' : 'Suspended';
}
