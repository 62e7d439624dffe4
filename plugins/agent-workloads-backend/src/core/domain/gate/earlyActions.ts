import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyAction,
  PolicyReason,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  canRunWithoutPeople,
  type WithoutPeople,
} from '../actions/actionRecords';
import { getActionVerdict } from './actionVerdicts';
import { getPriorMatch } from './doneBefore';
import { NEEDS_PERSON_REASON } from './listManualReviewReasons';

/** The places of the actions that the portal begins while people decide about the others. */
export function findEarlyActionIndexes(facts: {
  gate: Pick<WorkloadGate, 'terms' | 'attempt' | 'doneBefore'>;
  actions: readonly PolicyAction[];
  actionVerdicts: string | undefined;
  /** Why people must look, whatever the policies say. */
  forPeople: readonly PolicyReason[];
  withoutPeople: WithoutPeople | undefined;
}): number[] {
  const { gate, actions, actionVerdicts, forPeople, withoutPeople } = facts;
  // That another action needs the rights of a person says nothing about this one.
  const isHeld = forPeople.some(
    ({ code }) => code !== NEEDS_PERSON_REASON.code,
  );
  if (isHeld || gate.terms.mode !== 'PolicyThenManual') return [];
  return actions.flatMap((action, place) =>
    action.independent === true &&
    action.use !== undefined &&
    canRunWithoutPeople(action, withoutPeople) &&
    getActionVerdict(actionVerdicts, place) === 'allow' &&
    !getPriorMatch(gate, place)
      ? [place]
      : [],
  );
}
