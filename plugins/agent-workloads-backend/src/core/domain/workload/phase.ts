import type { Phase } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isExecutingActions, isWaiting } from '../gate/observedGates';
import type { ObservedWorkload } from './observed';

/** True if the run waits at a gate. If its nodes are not readable, the last known states count. */
export function isSuspended({ run, gates }: ObservedWorkload): boolean {
  return run?.nodesProblem === undefined
    ? gates.some(gate => isWaiting(gate) && !isExecutingActions(gate))
    : gates.some(({ record }) => record?.state === 'Waiting');
}

/** Derives the phase from the observed state, never from what the controller requested. */
export function computePhase(observed: ObservedWorkload): Phase {
  const { stage, run, workload } = observed;
  // Agents act on the real world, so the controller never retries a lost run automatically.
  if (stage === 'lost') return 'Failed';
  if (workload.metadata.deletionTimestamp !== undefined && !run?.ended)
    return 'Failed';
  if (stage === 'new') return 'Pending';
  if (run?.phase === 'Succeeded') return 'Completed';
  if (run?.ended) return 'Failed';
  return isSuspended(observed) ? 'Suspended' : 'Running';
}
