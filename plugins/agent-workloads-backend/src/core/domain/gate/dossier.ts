import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyReason } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { Proposal, ProposedAction } from '../contract/proposal';
import type { Uses } from '../portalActions/uses';
import { begunEarly, type WorkItem } from '../portalActions/work';
import { isDenied, verdictAt } from './actionVerdicts';
import { beforeOf, type Before } from './doneBefore';
import { standingVotes } from './judgeGate';
import { readSelection, selectedActions } from './selection';
import type { OtherGate } from './sharedActions';

/** An action at a gate, with what the portal knows about it. */
export interface DossierAction {
  /** As the agent proposed it. */
  proposed: ProposedAction;
  verdict?: 'allow' | 'review' | 'deny';
  reason?: PolicyReason;
  /** What an earlier attempt has to do with it. */
  before?: Before;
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
  uses?: Uses;
  work?: readonly WorkItem[];
  /** The part of `work` that has no record, because the database was lost or restored. */
  lost?: readonly WorkItem[];
  otherGates?: readonly OtherGate[];
  /** About the templates and their values, from when the gate opened. */
  warnings?: readonly string[];
}

/** Joins a gate with its proposal. Before an outcome, the last approval says what would run. */
export function dossierOf(
  gate: WorkloadGate,
  proposal: Proposal | undefined,
  work?: readonly WorkItem[],
): Dossier {
  const { policy, resolution, doneBefore } = gate;
  const { actions = [] } = proposal ?? {};
  const votes = { ...gate, decisions: gate.decisions ?? [] };
  const selection = readSelection(
    resolution ?? standingVotes(votes).approvals.at(-1) ?? {},
  );
  const denied = (resolution ?? policy)?.actionVerdicts;
  const running = new Map(
    selectedActions(actions, selection, doneBefore)
      .filter(({ place }) => !isDenied(denied, place))
      .map(({ action, place }) => [place, action]),
  );
  const early = new Set(begunEarly(work).map(({ place }) => place));
  return {
    gate,
    ...(work && { work }),
    ...(proposal && { proposal }),
    actions: actions.map((proposed, place) => ({
      proposed,
      verdict: verdictAt(policy?.actionVerdicts, place),
      reason:
        policy?.reasons?.[Number(policy.actionReasons?.charAt(place) || '-')],
      before: beforeOf(gate, place),
      runs: early.has(place) ? proposed : running.get(place),
    })),
  };
}

/** The actions that run after an approval, as approvers changed them. */
export function runsIn({
  actions,
}: Pick<Dossier, 'actions'>): ProposedAction[] {
  return actions.flatMap(({ runs }) => runs ?? []);
}
