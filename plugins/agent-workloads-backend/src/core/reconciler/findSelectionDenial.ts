import type {
  PolicyInput,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { canonicalJson } from '../domain/digest';
import {
  buildVerdictReport,
  mergeDenials,
} from '../domain/rules/actionVerdicts';
import { buildDossier, listActionsToRun } from '../domain/gate/dossier';
import { getEffectiveVotes } from '../domain/gate/evaluateGate';
import {
  describeDenial,
  toFinalInput,
} from '../domain/workload/gates/finalSelection';
import { getResolution, type WaitingGate } from '../domain/gate/gateStates';
import { POLICY_ERROR_CODE } from '../domain/rules/policyErrors';
import { readSelection } from '../domain/gate/selection';
import { haveSameProposal } from '../domain/gate/unopenedGates';
import type { RunContext } from './runContext';

interface EvaluatedProposal {
  input: PolicyInput;
  verdict: PolicyVerdict;
  evaluate(input: PolicyInput): Promise<PolicyVerdict>;
}

/** Asks the policies about what would run, if that isn't the proposal. Returns why it can't run, if it can't. */
export async function findSelectionDenial(
  context: RunContext,
  gate: WaitingGate,
  { input, verdict: proposed, evaluate }: EvaluatedProposal,
): Promise<string | undefined> {
  const { record, decisions } = gate;
  const { approvals } = getEffectiveVotes({ ...record, decisions });
  const selection = readSelection(approvals[0] ?? {});
  const own = toFinalInput(input, {
    selection,
    doneBefore: record.doneBefore,
    actionVerdicts: mergeDenials([
      buildVerdictReport(input.actions, proposed).actionVerdicts,
      ...approvals.map(vote => vote.actionVerdicts),
    ]),
  });
  const parallel = listParallelSelections(context, gate, input);
  const agreed = own.actions.filter(action =>
    parallel.every(approved => approved.has(serializeAction(action))),
  );
  const isChanged =
    own.actions.length < input.actions.length ||
    Boolean(selection.edited ?? selection.answers);
  const inputs = [
    ...(isChanged ? [own] : []),
    ...(agreed.length < own.actions.length
      ? [{ ...own, actions: agreed }]
      : []),
  ].filter(({ actions, answers }) => actions.length > 0 || answers);
  // An error that a person's own change causes is only shown after their vote, so it takes another one.
  const changes = approvals[0]?.selection;
  const votes = decisions.filter(
    vote => vote.decision === 'approve' && vote.selection === changes,
  );
  const isConfirmed = approvals.length > 0 && (!changes || votes.length > 1);
  for (const final of inputs) {
    const verdict = await evaluate(final);
    const denial =
      describeDenial(verdict, final.actions, selection) ??
      (isConfirmed ? undefined : describeNewError(verdict, proposed));
    if (denial) return denial;
  }
  return undefined;
}

/** An error of a policy that the gate doesn't show yet. It may hide a denial. */
function describeNewError(
  verdict: PolicyVerdict,
  proposed: PolicyVerdict,
): string | undefined {
  const shown = new Set(proposed.reasons.map(({ message }) => message));
  const error = verdict.reasons.find(
    ({ code, message }) => code === POLICY_ERROR_CODE && !shown.has(message),
  );
  return (
    error &&
    `The policy can't evaluate this selection. Change it, or approve it to confirm it anyway. ${error.message}`
  );
}

/** Of a proposal that several gates show, the backend and clients run only what all of them approve. */
function listParallelSelections(
  { observed, run }: RunContext,
  { nodeId, otherGates }: WaitingGate,
  { actions }: PolicyInput,
): Array<Set<string>> {
  if (!run.request && otherGates.length === 0) return [];
  return observed.gates.flatMap(other => {
    if (other.state === 'opening' || other.nodeId === nodeId) return [];
    if (!haveSameProposal(run, nodeId, other.nodeId)) return [];
    const { record, decisions } = other;
    const trusted = { ...record, decisions, resolution: getResolution(other) };
    const approved = listActionsToRun(buildDossier(trusted, { actions }));
    return new Set(approved.map(serializeAction));
  });
}

function serializeAction(action: { id: string; parameters?: object }): string {
  return canonicalJson([action.id, action.parameters ?? {}]);
}
