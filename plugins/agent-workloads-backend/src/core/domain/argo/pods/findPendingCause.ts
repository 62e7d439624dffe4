import type { BlockedStep } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatRawEvent, getEventVersion, type KubeEvent } from './KubeEvent';
import {
  findKnownPodProblem,
  findPodStartProblem,
} from './findPodStartProblem';

/** After these events, earlier warnings no longer matter. */
const PROGRESS_REASONS = ['Scheduled', 'Pulled', 'Created', 'Started'];

/** Finds in the events of a pending object why it does not start. Undefined if nothing is wrong, or not any more. */
export function findPendingCause(
  events: readonly KubeEvent[],
): BlockedStep | undefined {
  const progress = Math.max(
    -1,
    ...events
      .filter(({ reason = '' }) => PROGRESS_REASONS.includes(reason))
      .map(getEventVersion),
  );
  const warnings = events
    .filter(
      event => event.type === 'Warning' && getEventVersion(event) > progress,
    )
    .sort((a, b) => getEventVersion(b) - getEventVersion(a))
    .map(formatRawEvent);
  // Kubernetes reports a failure several times, and not each event has its cause.
  const known = warnings.map(findKnownPodProblem).find(Boolean);
  const [latest = ''] = warnings;
  return known ?? findPodStartProblem(latest);
}
