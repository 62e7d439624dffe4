import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isRecord } from '../isRecord';
import { listScheduledTimes } from './listScheduledTimes';
import { parseCronSchedule, type CronSchedule } from './parseCronSchedule';
import type { ArgoWorkflowSpec } from './types';

const MAX_SCHEDULES = 50;
const MAX_LENGTH = 500;

/** The fields that the backend reads. Argo's minimal CRDs accept any type for each of them. */
export interface CronWorkflow {
  apiVersion: string;
  kind: 'CronWorkflow';
  metadata: ObjectMeta & { managedFields?: Array<{ manager?: string }> };
  spec?: {
    schedules?: string[];
    /** Argo 4 no longer has it. */
    schedule?: string;
    /** By default, that of Argo's controller. */
    timezone?: string;
    suspend?: boolean;
    /** How late Argo may still start a missed time, also after a suspension. */
    startingDeadlineSeconds?: number;
    concurrencyPolicy?: 'Allow' | 'Forbid' | 'Replace';
    /** An expression that Argo evaluates at each scheduled time. */
    when?: string;
    /** Argo evaluates it whenever a run of the CronWorkflow ends, whoever started that. */
    stopStrategy?: { expression?: string } | null;
    workflowSpec?: ArgoWorkflowSpec;
    workflowMetadata?: Pick<
      ObjectMeta,
      'labels' | 'annotations' | 'finalizers'
    >;
  };
  status?: {
    /** `Stopped` once its `stopStrategy` has applied. */
    phase?: '' | 'Active' | 'Stopped';
    active?: Array<{ name: string; uid: string }> | null;
    /** The counters that `stopStrategy` can use. */
    succeeded?: number;
    failed?: number;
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

/** Its schedules, or else why Argo refuses them, or why the backend can't compute them. */
export function readCronSchedules(cron: CronWorkflow): {
  schedules?: CronSchedule[];
  refusal?: string;
  uncheckedReason?: string;
} {
  const texts = listCronSchedules(cron);
  if (texts.length === 0)
    return { refusal: 'It has no schedule. Check it with argo cron lint' };
  if (
    texts.length > MAX_SCHEDULES ||
    texts.some(each => each.length > MAX_LENGTH)
  )
    return {
      uncheckedReason: `Its times aren't checked, because it has more than ${MAX_SCHEDULES} schedules, or one with more than ${MAX_LENGTH} characters`,
    };
  const timeZone = String(cron.spec?.timezone ?? '');
  const schedules: CronSchedule[] = [];
  for (const text of texts) {
    const parsed = parseCronSchedule(text, timeZone);
    if (parsed === 'unknown')
      return {
        uncheckedReason: `Backstage can't compute the times of "${text}"`,
      };
    if (parsed === 'never') continue;
    if ('refusal' in parsed) return parsed;
    schedules.push(parsed);
  }
  return schedules.length > 0
    ? { schedules }
    : {
        schedules,
        refusal:
          'Its schedule matches no day of any year. Check the day of the month and the month',
      };
}

/** The next scheduled times, whether or not Argo will use them. Undefined if they can't be told. */
export function listCronTimes(
  cron: CronWorkflow,
  { after, count }: { after: Date; count: number },
): Date[] | undefined {
  const { schedules } = readCronSchedules(cron);
  // An interval counts from a moment that Argo doesn't store.
  if (!schedules || schedules.some(each => 'intervalSeconds' in each))
    return undefined;
  return listScheduledTimes(schedules, after.getTime(), count).map(
    time => new Date(time),
  );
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
