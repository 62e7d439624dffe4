import type { Phase } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { wasInterrupted } from '../argo/nodes/wasInterrupted';
import type { Run } from '../run/Run';
import type { ObservedWorkload } from './observed';
import {
  hasChangedAfterApproval,
  isApprovalFinal,
  isNodeRunning,
  isRunRejected,
} from '../gate/gateStates';

/** True if the run waits at a gate. If its nodes are not readable, the last known states count. */
export function isSuspended({ run, gates }: ObservedWorkload): boolean {
  return run?.nodesProblem === undefined
    ? gates.some(gate => isNodeRunning(gate) && !isApprovalFinal(gate))
    : gates.some(
        gate => gate.state !== 'opening' && gate.record.state === 'Waiting',
      );
}

/** Derives the phase from the observed state, never from what the controller requested. */
export function computePhase(observed: ObservedWorkload): Phase {
  const { stage, run, workload } = observed;
  // Agents act on the real world, so the controller never retries a lost run automatically.
  if (stage === 'lost') return 'Failed';
  if (workload.metadata.deletionTimestamp !== undefined && !run?.ended)
    return 'Failed';
  if (stage === 'new') return 'Pending';
  // Argo can report success after a rollback.
  const isRolledBack =
    observed.kind.allowsRollback &&
    observed.gates.some(
      ({ nodeResolution, inherited }) =>
        (nodeResolution ?? inherited)?.state === 'Rejected',
    );
  if (run?.phase === 'Succeeded' && !wasCutShort(run) && !isRolledBack)
    return 'Completed';
  if (run?.ended) return 'Failed';
  return isSuspended(observed) ? 'Suspended' : 'Running';
}

/**
 * True if the run was stopped before all its steps had succeeded. Argo still reports success if the run was waiting for
 * a lock, or if the interrupted steps have `continueOn`.
 */
function wasCutShort({ shutdown, graph }: Run): boolean {
  return (
    shutdown !== undefined &&
    graph.some(
      step =>
        !['Succeeded', 'Skipped', 'Omitted'].includes(step.phase) ||
        wasInterrupted(step),
    )
  );
}

/** True if the run is shut down, and nothing in Backstage asked for that. */
export function wasStoppedOutside(observed: ObservedWorkload): boolean {
  return (
    Boolean(observed.run?.shutdown) &&
    !observed.stop &&
    !isRunRejected(observed) &&
    !observed.gates.some(
      gate =>
        gate.state === 'ended' &&
        (gate.outputsChanged || hasChangedAfterApproval(gate.record)),
    )
  );
}
