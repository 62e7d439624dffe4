import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isDenied } from '../gate/actionVerdicts';
import { standingVotes } from '../gate/judgeGate';
import { readSelection } from '../gate/selection';
import { isChangedBy, type PlacedAction } from './work';

/**
 * True if nothing speaks against an early action since the portal queued it. A rejection counts from its record on,
 * before the gate has an outcome. `gate` has only what the portal sealed.
 */
export function mayStartEarly(
  gate: WorkloadGate,
  early: PlacedAction,
): boolean {
  const { state, resolution, policy, decisions = [] } = gate;
  const { veto, approvals } = standingVotes({ ...gate, decisions });
  const goesOn = resolution
    ? resolution.state === 'Approved'
    : state === 'Waiting' &&
      !veto &&
      !gate.evidenceChanged &&
      policy?.verdict !== 'deny';
  return (
    goesOn &&
    !isDenied((resolution ?? policy)?.actionVerdicts, early.place) &&
    !isChangedBy(readSelection(resolution ?? approvals.at(-1) ?? {}), early)
  );
}
