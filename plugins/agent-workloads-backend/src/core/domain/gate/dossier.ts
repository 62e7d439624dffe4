import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyReason } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { Proposal, ProposedAction } from '../contract/proposal';
import type { ActionDescriptors } from '../actions/actionDescriptors';
import {
  listStartedEarlyActions,
  type ActionRecord,
} from '../actions/actionRecords';
import { isDenied, getActionVerdict } from './actionVerdicts';
import { getPriorMatch, type PriorActionMatch } from './doneBefore';
import { getEffectiveVotes } from './evaluateGate';
import { readSelection, applySelection } from './selection';
import type { OtherGate } from './sharedActions';

/** An action at a gate, with what the portal knows about it. */
export interface DossierAction {
  /** As the agent proposed it. */
  proposed: ProposedAction;
  verdict?: 'allow' | 'review' | 'deny';
  reason?: PolicyReason;
  /** What an earlier attempt has to do with it. */
  before?: PriorActionMatch;
  /** As it runs after an approval, with the changes of approvers. Undefined if it does not run. An early action runs as proposed. */
  runs?: ProposedAction;
}

/**
 * Everything about one gate. The pass, the pages, decisions, notifications, signed records and templates all read it, so
 * there is one answer to what a gate is about, and to what runs after it.
 */
export interface Dossier {
  /** With only what the portal recorded. */
  gate: WorkloadGate;
  /** Undefined if the agent wrote none, or if nobody can read it any more. */
  proposal?: Proposal;
  actions: readonly DossierAction[];
  /** Set if the portal runs actions of the proposal. */
  uses?: ActionDescriptors;
  work?: readonly ActionRecord[];
  /** The part of `work` that has no record, because the database was lost or restored. */
  lost?: readonly ActionRecord[];
  otherGates?: readonly OtherGate[];
  /** About the templates and their values, from when the gate opened. */
  warnings?: readonly string[];
}

/** Joins a gate with its proposal. Before an outcome, the last approval says what would run. */
export function buildDossier(
  gate: WorkloadGate,
  proposal: Proposal | undefined,
  work?: readonly ActionRecord[],
): Dossier {
  const { policy, resolution, doneBefore } = gate;
  const { actions = [] } = proposal ?? {};
  const votes = { ...gate, decisions: gate.decisions ?? [] };
  const selection = readSelection(
    resolution ?? getEffectiveVotes(votes).approvals.at(-1) ?? {},
  );
  const denied = (resolution ?? policy)?.actionVerdicts;
  const running = new Map(
    applySelection(actions, selection, doneBefore)
      .filter(({ place }) => !isDenied(denied, place))
      .map(({ action, place }) => [place, action]),
  );
  const early = new Set(
    listStartedEarlyActions(work).map(({ place }) => place),
  );
  return {
    gate,
    ...(work && { work }),
    ...(proposal && { proposal }),
    actions: actions.map((proposed, place) => ({
      proposed,
      verdict: getActionVerdict(policy?.actionVerdicts, place),
      reason:
        policy?.reasons?.[Number(policy.actionReasons?.charAt(place) || '-')],
      before: getPriorMatch(gate, place),
      runs: early.has(place) ? proposed : running.get(place),
    })),
  };
}

/** The actions that run after an approval, as approvers changed them. */
export function listActionsToRun({
  actions,
}: Pick<Dossier, 'actions'>): ProposedAction[] {
  return actions.flatMap(({ runs }) => runs ?? []);
}
