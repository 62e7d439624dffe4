import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  findBlockerOtherThanLock,
  findLastingBlocker,
} from '../../core/domain/workload/blockedStep';
import { isExternalRun } from '../../core/domain/workload/externalRun';
import type { AttemptKey } from '../../core/storage/history/records';
import type { SentNotification } from './NotificationStore';
import { MAX_EVENT_AGE_MS, subtractMs } from './timing';

/** True if the current attempt ended so long ago that it causes no more notifications. */
export function isLongFinished(workload: AgentWorkload, now: Date): boolean {
  return Boolean(workload.status?.finishedAt) && !hasRecentEvent(workload, now);
}

function hasRecentEvent({ status }: AgentWorkload, now: Date): boolean {
  const { gates = [], finishedAt } = status ?? {};
  const recent = subtractMs(now, MAX_EVENT_AGE_MS).getTime();
  return [finishedAt, ...gates.map(({ resolvedAt }) => resolvedAt)].some(
    time => time !== undefined && Date.parse(time) > recent,
  );
}

/** The current attempt if it has recent activity or is blocked, and attempts whose gates were last recorded as open. */
export function listAttemptsToNotify(
  workload: AgentWorkload | undefined,
  sent: readonly SentNotification[],
  now: Date,
): Array<Omit<AttemptKey, 'clusterUid'>> {
  const { gates = [], attempt = 1 } = workload?.status ?? {};
  const current =
    workload &&
    !isLongFinished(workload, now) &&
    (hasRecentEvent(workload, now) ||
      findLastingBlocker(workload.status) ||
      (isExternalRun(workload) && findBlockerOtherThanLock(workload.status)) ||
      gates.some(gate => gate.state === 'Waiting'))
      ? [{ workloadUid: workload.metadata.uid, attempt }]
      : [];
  const open = sent
    .filter(({ people }) => people.length > 0)
    .map(entry => ({ workloadUid: entry.workloadUid, attempt: entry.attempt }));
  const all = [...current, ...open].map(
    key => [`${key.workloadUid} ${key.attempt}`, key] as const,
  );
  return [...new Map(all).values()];
}
