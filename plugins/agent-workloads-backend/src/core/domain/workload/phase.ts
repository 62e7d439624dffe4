import type { Phase } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isExecutingActions, isWaiting } from '../gate/observedGates';
import type { ObservedWorkload } from './observed';

/** True if the run waits at a gate. If its nodes are not readable, the last known states count. */
export function isSuspended({ run, gates }: ObservedWorkload): boolean {
  return run?.nodesProblem === undefined
    ? gates.some(gate => isWaiting(gate) && !isExecutingActions(gate))
    : gates.some(({ record }) => record?.state === 'Waiting');
}

/** The first rule that matches wins. */
const PHASE_RULES: ReadonlyArray<{
  phase: Phase;
  when(observed: ObservedWorkload): boolean;
}> = [
  // Agents act on the real world, so the controller never retries a lost run automatically.
  { phase: 'Failed', when: observed => observed.stage === 'lost' },
  {
    phase: 'Failed',
    when: observed =>
      observed.workload.metadata.deletionTimestamp !== undefined &&
      !observed.run?.ended,
  },
  { phase: 'Pending', when: observed => observed.stage === 'new' },
  { phase: 'Completed', when: observed => observed.run?.phase === 'Succeeded' },
  { phase: 'Failed', when: observed => observed.run?.ended === true },
  { phase: 'Suspended', when: isSuspended },
];

/** Derives the phase from the observed state, never from what the controller requested. */
export function computePhase(observed: ObservedWorkload): Phase {
  return PHASE_RULES.find(rule => rule.when(observed))?.phase ?? 'Running';
}
