import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isDenied } from '../gate/actionVerdicts';
import { getEffectiveVotes } from '../gate/evaluateGate';
import { readSelection } from '../gate/selection';
import { isChangedBySelection, type IndexedAction } from './actionRecords';

/**
 * True if nothing speaks against an early action since the portal queued it. A rejection counts from its record on,
 * before the gate has an outcome. `gate` has only what the portal sealed.
 */
export function mayStartEarly(
  gate: WorkloadGate,
  early: IndexedAction,
): boolean {
  const { state, resolution, policy, decisions = [] } = gate;
  const { veto, approvals } = getEffectiveVotes({ ...gate, decisions });
  const goesOn = resolution
    ? resolution.state === 'Approved'
    : state === 'Waiting' &&
      !veto &&
      !gate.evidenceChanged &&
      policy?.verdict !== 'deny';
  return (
    goesOn &&
    !isDenied((resolution ?? policy)?.actionVerdicts, early.place) &&
    !isChangedBySelection(
      readSelection(resolution ?? approvals.at(-1) ?? {}),
      early,
    )
  );
}
