import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyAction,
  PolicyReason,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  canRunWithoutPeople,
  type WithoutPeople,
} from '../actions/actionRecords';
import { getActionVerdict } from '../rules/actionVerdicts';
import { getPriorMatch } from './doneBefore';
import { NEEDS_PERSON_REASON } from './listManualReviewReasons';

/** Indexes of the actions that the action runner starts while approvers decide on the others. */
export function findEarlyActionIndexes(facts: {
  gate: Pick<WorkloadGate, 'terms' | 'attempt' | 'doneBefore'>;
  actions: readonly PolicyAction[];
  actionVerdicts: string | undefined;
  /** Reasons for a manual review, regardless of the policy verdicts. */
  reviewReasons: readonly PolicyReason[];
  withoutPeople: WithoutPeople | undefined;
}): number[] {
  const { gate, actions, actionVerdicts, reviewReasons, withoutPeople } = facts;
  // Another action needing a user's permissions does not hold this one back.
  const isHeld = reviewReasons.some(
    ({ code }) => code !== NEEDS_PERSON_REASON.code,
  );
  if (isHeld || gate.terms.mode !== 'PolicyThenManual') return [];
  return actions.flatMap((action, index) =>
    action.independent === true &&
    action.use !== undefined &&
    canRunWithoutPeople(action, withoutPeople) &&
    getActionVerdict(actionVerdicts, index) === 'allow' &&
    !getPriorMatch(gate, index)
      ? [index]
      : [],
  );
}
