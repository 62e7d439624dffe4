import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyReason } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { Proposal, ProposedAction } from '../contract/proposal';
import type { ActionDescriptors } from '../actions/actionDescriptors';
import {
  listStartedEarlyActions,
  type ActionRecord,
} from '../actions/actionRecords';
import { isDenied, getActionVerdict } from '../rules/actionVerdicts';
import { getPriorMatch, type PriorActionMatch } from './doneBefore';
import { getEffectiveVotes } from './evaluateGate';
import { readSelection, applySelection } from './selection';
import type { OtherGate } from './sharedActions';

/** An action at a gate, with what the backend knows about it. */
export interface DossierAction {
  /** As the agent proposed it. */
  proposed: ProposedAction;
  verdict?: 'allow' | 'review' | 'deny';
  reason?: PolicyReason;
  /** How it matches an action of an earlier attempt. */
  before?: PriorActionMatch;
  /** As it runs after an approval, with the changes of approvers. Undefined if it does not run. An early action runs as proposed. */
  effective?: ProposedAction;
}

/**
 * Everything about one gate. The controller, the UI, decisions, notifications, signed records and templates all read
 * it, so they agree on what a gate is about and what runs after it.
 */
export interface Dossier {
  /** Contains only the validly sealed parts. */
  gate: WorkloadGate;
  /** Undefined if the agent wrote none, or if it is no longer readable. */
  proposal?: Proposal;
  actions: readonly DossierAction[];
  /** Set if the proposal has actions for the action runner. */
  descriptors?: ActionDescriptors;
  actionRecords?: readonly ActionRecord[];
  /** The part of `actionRecords` that has no record, because the database was lost or restored. */
  lostRecords?: readonly ActionRecord[];
  otherGates?: readonly OtherGate[];
  /** Warnings about the templates and their values, from when the gate opened. */
  warnings?: readonly string[];
}

/** Joins a gate with its proposal. Before an outcome, the last approval says what would run. */
export function buildDossier(
  gate: WorkloadGate,
  proposal: Proposal | undefined,
  actionRecords?: readonly ActionRecord[],
): Dossier {
  const { policy, resolution, doneBefore } = gate;
  const { actions = [] } = proposal ?? {};
  const selection = readSelection(
    resolution ?? getEffectiveVotes(gate).approvals.at(-1) ?? {},
  );
  const denied = (resolution ?? policy)?.actionVerdicts;
  const running = new Map(
    applySelection(actions, selection, doneBefore)
      .filter(({ index }) => !isDenied(denied, index))
      .map(({ action, index }) => [index, action]),
  );
  const early = new Set(
    listStartedEarlyActions(actionRecords).map(({ index }) => index),
  );
  return {
    gate,
    ...(actionRecords && { actionRecords }),
    ...(proposal && { proposal }),
    actions: actions.map((proposed, index) => ({
      proposed,
      verdict: getActionVerdict(policy?.actionVerdicts, index),
      reason:
        policy?.reasons?.[Number(policy.actionReasons?.charAt(index) || '-')],
      before: getPriorMatch(gate, index),
      effective: early.has(index) ? proposed : running.get(index),
    })),
  };
}

/** The actions that run after an approval, as approvers changed them. */
export function listActionsToRun({
  actions,
}: Pick<Dossier, 'actions'>): ProposedAction[] {
  return actions.flatMap(({ effective }) => effective ?? []);
}
