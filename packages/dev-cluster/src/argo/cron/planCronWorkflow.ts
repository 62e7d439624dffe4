import { listTimes } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { NewKubeObject } from '../../store';
import { isFinished } from '../core/lifecycle';
import type { Workflow } from '../model';
import { CRON_LABEL, type CronWorkflow } from './CronWorkflow';
import { findSpecError } from './findSpecError';

const API_VERSION = 'argoproj.io/v1alpha1';
/** A time that is older was missed, for example while the machine slept. Like Argo, the cluster doesn't make up for it. */
const MAX_DELAY_MS = 30_000;

export interface CronFacts {
  now: Date;
  /** The times until then are dealt with. */
  checkedAt: Date;
  runs: readonly Workflow[];
  isTemplateMissing: boolean;
}

export interface CronPlan {
  error?: string;
  start?: { workflow: NewKubeObject; scheduledTime: string };
  /** The finished runs beyond the history limits. */
  expired: Workflow[];
  recheckAt?: Date;
}

/** Decides what to do about a CronWorkflow now. */
export function planCronWorkflow(
  cron: CronWorkflow,
  { now, checkedAt, runs, isTemplateMissing }: CronFacts,
): CronPlan {
  const { spec = {}, status } = cron;
  const expired = listExpiredRuns(cron, runs);
  const error = findSpecError(cron);
  if (error || spec.suspend) return { error, expired };
  const due = findNextTime(
    cron,
    Math.max(
      checkedAt.getTime(),
      now.getTime() - MAX_DELAY_MS,
      Date.parse(status?.lastScheduledTime ?? '') || 0,
    ),
  );
  // Timers stand still while the machine sleeps, so a long one would miss its time.
  const recheckAt = new Date(
    Math.min(findNextTime(cron, now.getTime()), now.getTime() + MAX_DELAY_MS),
  );
  if (isTemplateMissing) {
    const name = spec.workflowSpec?.workflowTemplateRef?.name;
    return { error: `The template ${name} was not found`, expired, recheckAt };
  }
  const isForbidden =
    spec.concurrencyPolicy === 'Forbid' && !runs.every(isFinished);
  return due > now.getTime() || isForbidden
    ? { expired, recheckAt }
    : { start: buildRun(cron, due), expired, recheckAt };
}

function findNextTime({ spec = {} }: CronWorkflow, afterMs: number): number {
  const timeZone = spec.timezone || undefined;
  const range = { after: new Date(afterMs), count: 1 };
  return Math.min(
    ...(spec.schedules ?? [])
      .flatMap(schedule => listTimes({ schedule, timeZone }, range))
      .map(time => time.getTime()),
  );
}

function buildRun(
  { metadata, spec = {} }: CronWorkflow,
  timeMs: number,
): CronPlan['start'] {
  const { namespace, name, uid = '' } = metadata;
  const scheduledTime = new Date(timeMs).toISOString().replace('.000', '');
  const workflow = {
    apiVersion: API_VERSION,
    kind: 'Workflow',
    metadata: {
      namespace,
      name: `${name}-${timeMs / 1000}`,
      labels: { [CRON_LABEL]: name, ...spec.workflowMetadata?.labels },
      annotations: {
        'workflows.argoproj.io/scheduled-time': scheduledTime,
        ...spec.workflowMetadata?.annotations,
      },
      ownerReferences: [
        {
          apiVersion: API_VERSION,
          kind: 'CronWorkflow',
          name,
          uid,
          controller: true,
          blockOwnerDeletion: true,
        },
      ],
    },
    spec: spec.workflowSpec,
  };
  return { workflow, scheduledTime };
}

function listExpiredRuns(
  { spec = {} }: CronWorkflow,
  runs: readonly Workflow[],
): Workflow[] {
  const getEnd = (run: Workflow) => run.status?.finishedAt ?? '';
  const newestFirst = runs
    .filter(isFinished)
    .sort((a, b) => getEnd(b).localeCompare(getEnd(a)));
  const hasSucceeded = (run: Workflow) => run.status?.phase === 'Succeeded';
  return [
    ...newestFirst
      .filter(hasSucceeded)
      .slice(spec.successfulJobsHistoryLimit ?? 3),
    ...newestFirst
      .filter(run => !hasSucceeded(run))
      .slice(spec.failedJobsHistoryLimit ?? 1),
  ];
}
