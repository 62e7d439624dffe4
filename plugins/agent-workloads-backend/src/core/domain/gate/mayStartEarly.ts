import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isDenied } from '../rules/actionVerdicts';
import { getEffectiveVotes } from './evaluateGate';
import { readSelection } from './selection';
import {
  isChangedBySelection,
  type IndexedAction,
} from '../actions/actionRecords';

/**
 * True if nothing has blocked an early action since it was queued. A rejection counts as soon as it is recorded, before
 * the gate has an outcome. `gate` must contain only validly sealed records.
 */
export function mayStartEarly(
  gate: WorkloadGate,
  early: IndexedAction,
): boolean {
  const { state, resolution, policy } = gate;
  const { veto, approvals } = getEffectiveVotes(gate);
  const mayProceed = resolution
    ? resolution.state === 'Approved'
    : state === 'Waiting' &&
      !veto &&
      !gate.evidenceChanged &&
      policy?.verdict !== 'deny';
  return (
    mayProceed &&
    !isDenied((resolution ?? policy)?.actionVerdicts, early.index) &&
    !isChangedBySelection(
      readSelection(resolution ?? approvals.at(-1) ?? {}),
      early,
    )
  );
}
