import {
  listTimes,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isRecord } from '../isRecord';
import type { ArgoWorkflowSpec } from './types';

/** The fields that the backend reads. Argo's minimal CRDs accept any type for each of them. */
export interface CronWorkflow {
  apiVersion: string;
  kind: 'CronWorkflow';
  metadata: ObjectMeta;
  spec?: {
    schedules?: string[];
    /** Argo 4 no longer has it. */
    schedule?: string;
    /** By default, that of Argo's controller. */
    timezone?: string;
    suspend?: boolean;
    concurrencyPolicy?: 'Allow' | 'Forbid' | 'Replace';
    /** An expression that Argo evaluates at each scheduled time. */
    when?: string;
    workflowSpec?: ArgoWorkflowSpec;
    workflowMetadata?: Pick<ObjectMeta, 'labels' | 'annotations'>;
  };
  status?: {
    /** `Stopped` once its `stopStrategy` has applied. */
    phase?: '' | 'Active' | 'Stopped';
    active?: Array<{ name: string; uid: string }> | null;
    /** Of the last run that Argo submitted. A skipped time leaves no trace. */
    lastScheduledTime?: string | null;
    conditions?: Array<{
      type: string;
      status: string;
      message?: string;
    }> | null;
  };
}

export function listCronSchedules({ spec }: CronWorkflow): string[] {
  const { schedules, schedule } = spec ?? {};
  const all =
    Array.isArray(schedules) && schedules.length > 0 ? schedules : [schedule];
  return all.flatMap(each => (typeof each === 'string' && each ? each : []));
}

/** False if it is suspended or stopped. */
export function isCronEnabled({ spec, status }: CronWorkflow): boolean {
  return spec?.suspend !== true && status?.phase !== 'Stopped';
}

/**
 * The next scheduled times, whether or not Argo will use them. Undefined if they can't be told: a schedule is invalid, or
 * has `@every`, which counts from a moment that Argo doesn't store.
 */
export function listCronTimes(
  cron: CronWorkflow,
  range: { after: Date; count: number },
): Date[] | undefined {
  const schedules = listCronSchedules(cron);
  if (schedules.length === 0) return undefined;
  const timeZone = cron.spec?.timezone || undefined;
  try {
    const times = schedules
      .flatMap(schedule => listTimes({ schedule, timeZone }, range))
      .map(time => time.getTime());
    return [...new Set(times)]
      .sort((a, b) => a - b)
      .slice(0, range.count)
      .map(time => new Date(time));
  } catch {
    return undefined;
  }
}

/** What Argo said when it last failed to submit a run. The text can quote values. */
export function findSubmissionError({
  status,
}: CronWorkflow): string | undefined {
  const conditions = Array.isArray(status?.conditions) ? status.conditions : [];
  // An invalid spec keeps Argo from trying, so a SubmissionError beside it is older.
  const [error] = ['SpecError', 'SubmissionError'].flatMap(type =>
    conditions.filter(
      each => isRecord(each) && each.type === type && each.status === 'True',
    ),
  );
  return error && String(error.message || 'Argo gave no reason');
}
