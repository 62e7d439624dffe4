import type {
  BackfillView,
  CronWorkflowRunPreview,
  JobTime,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

const DAY_MS = 24 * 3_600_000;

export const RUN_PREVIEW: CronWorkflowRunPreview = {
  concurrencyPolicy: 'Allow',
  usesScheduledTime: true,
  warnings: [],
};

/** Has every warning. */
export const RISKY_PREVIEW: CronWorkflowRunPreview = {
  timeZone: 'Europe/Berlin',
  concurrencyPolicy: 'Forbid',
  nextRun: '2026-12-09T23:30:00Z',
  usesScheduledTime: false,
  warnings: [
    "Each run counts toward the CronWorkflow's stopStrategy, which ends its schedule when cronworkflow.failed >= 3. So far, Argo has counted 40 succeeded and 2 failed",
  ],
};

/** One time for each state, at 23:30 UTC from 1 December 2026 on. In Berlin, that is the next day. */
export function listNights<State extends string = JobTime['state']>(
  states: readonly State[],
): Array<{ time: string; state: State }> {
  const firstMs = Date.parse('2026-12-01T23:30:00Z');
  return states.map((state, day) => ({
    time: new Date(firstMs + day * DAY_MS).toISOString().replace('.000', ''),
    state,
  }));
}

export function aBackfill(changes: Partial<BackfillView> = {}): BackfillView {
  return {
    id: '0123456789abcdef0123456789abcdef',
    state: 'Running',
    startedBy: 'user:default/rita',
    createdAt: new Date().toISOString(),
    timeZone: 'Europe/Berlin',
    canStop: true,
    times: listNights(['Succeeded', 'Failed', 'Running', 'NotStarted']).map(
      (each, day) => ({ ...each, run: day < 3 ? `export-${day}` : undefined }),
    ),
    ...changes,
  };
}
