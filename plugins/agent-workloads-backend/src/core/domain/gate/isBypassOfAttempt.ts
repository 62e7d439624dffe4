import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** True if a gate was bypassed in this attempt, and not before the retry in Argo that began it. */
export function isBypassOfAttempt(
  { state, resolvedAt = '' }: WorkloadGate,
  { startedAt = '' }: { startedAt?: string },
): boolean {
  return (
    state === 'Bypassed' && !(Date.parse(resolvedAt) < Date.parse(startedAt))
  );
}
