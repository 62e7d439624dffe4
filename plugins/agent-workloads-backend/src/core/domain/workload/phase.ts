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
  when(o: ObservedWorkload): boolean;
}> = [
  // Agents act on the real world, so the portal never repeats a lost run by itself.
  { phase: 'Failed', when: o => o.stage === 'lost' },
  {
    phase: 'Failed',
    when: o =>
      o.workload.metadata.deletionTimestamp !== undefined && !o.run?.ended,
  },
  { phase: 'Pending', when: o => o.stage === 'new' },
  { phase: 'Completed', when: o => o.run?.phase === 'Succeeded' },
  { phase: 'Failed', when: o => o.run?.ended === true },
  { phase: 'Suspended', when: isSuspended },
];

/** Derives the phase from what the pass observed, never from what the portal ordered. */
export function computePhase(o: ObservedWorkload): Phase {
  return PHASE_RULES.find(rule => rule.when(o))?.phase ?? 'Running';
}
