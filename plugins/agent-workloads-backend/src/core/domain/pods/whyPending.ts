import type { BlockedStep } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { textOf, versionOf, type KubeEvent } from './KubeEvent';
import { knownProblem, startProblem } from './startProblem';

/** After these events, earlier warnings no longer matter. */
const PROGRESS = ['Scheduled', 'Pulled', 'Created', 'Started'];

/** Finds in the events of a pending object why it does not start. Undefined if nothing is wrong, or not any more. */
export function whyPending(
  events: readonly KubeEvent[],
): BlockedStep | undefined {
  const progress = Math.max(
    -1,
    ...events
      .filter(({ reason = '' }) => PROGRESS.includes(reason))
      .map(versionOf),
  );
  const warnings = events
    .filter(event => event.type === 'Warning' && versionOf(event) > progress)
    .sort((a, b) => versionOf(b) - versionOf(a))
    .map(textOf);
  // Kubernetes reports a failure several times, and not each event has its cause.
  const known = warnings.map(knownProblem).find(Boolean);
  const [latest = ''] = warnings;
  return known ?? startProblem(latest);
}
