import type { BackfillView } from '@agent-workloads/backstage-plugin-agent-workloads-common';

export type BackfillTime = BackfillView['times'][number] & {
  /** The time as the run's `{{workflow.scheduledTime}}` has it. */
  text: string;
  /** The name of its Workflow, once it is claimed. */
  workflow?: string;
  /** When the controller was about to create the run. While `run` is absent, it is unknown whether it did. */
  claimedAt?: string;
};

/** The runs of one CronWorkflow for past times of its schedule. */
export interface Backfill {
  id: string;
  cron: { namespace: string; name: string; uid: string };
  timeZone?: string;
  startedBy: string;
  createdAt: string;
  /** The database's last restore at that time. A later one may have lost a started time, or the Stop. */
  restoredAt?: string;
  /** Oldest first. At most one is `Running`. */
  times: BackfillTime[];
  /** The times that were dismissed already when it was started. */
  dismissed?: string[];
  /** Why the next time hasn't started yet. */
  delay?: string;
  /** Set if no further time may start. */
  end?: { stoppedBy: string } | { refusal: string };
  finishedAt?: string;
  isNotified?: true;
}

export function withTime(backfill: Backfill, changed: BackfillTime): Backfill {
  const times = backfill.times.map(each =>
    each.time === changed.time ? changed : each,
  );
  return { ...backfill, times };
}

export function findTime(
  { times }: Backfill,
  state: BackfillTime['state'],
): BackfillTime | undefined {
  return times.find(each => each.state === state);
}

/** Ends a backfill that has no active run, and may or need not start another. */
export function finishIfDone(backfill: Backfill, now: Date): Backfill {
  const isDone =
    !findTime(backfill, 'Running') &&
    (backfill.end || !findTime(backfill, 'NotStarted'));
  return isDone && !backfill.finishedAt
    ? { ...backfill, finishedAt: now.toISOString() }
    : backfill;
}

export function getBackfillState({
  end,
  finishedAt,
}: Backfill): BackfillView['state'] {
  if (!finishedAt) return end ? 'Stopping' : 'Running';
  if (!end) return 'Completed';
  return 'stoppedBy' in end ? 'Stopped' : 'Aborted';
}

export function toBackfillView(
  backfill: Backfill,
  mayStop: boolean,
): BackfillView {
  const { id, startedBy, createdAt, finishedAt, timeZone, end } = backfill;
  const state = getBackfillState(backfill);
  return {
    id,
    state,
    ...(state === 'Running' && { message: backfill.delay }),
    ...(end && ('refusal' in end ? { message: end.refusal } : end)),
    startedBy,
    createdAt,
    finishedAt,
    timeZone,
    canStop: mayStop && state === 'Running',
    times: backfill.times.map(each => ({
      time: each.time,
      state: each.state,
      run: each.run,
    })),
  };
}
