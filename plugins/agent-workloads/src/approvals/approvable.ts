import {
  addAmounts,
  type GateDossier,
  type GateView,
  MAX_LISTED_ACTIONS,
  type ProposedAction,
  type WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { POLICY_ERROR } from '../gate/policyErrors';
import { type Artifact, hasEvidence } from '../files/artifacts';
import { stringifyValue } from '../gate/proposal/parameters';
import { findLastApproval } from '../gate/decision/selection';
import type { RowValues } from '../list/rowValues';

/** Longer actions would hide the other gates of a list. */
const MAX_CHARACTERS = 300;

/** A gate that the user has selected, to decide without its page. */
export type ChosenGate = {
  /** Identifies the gate in the results. */
  label: string;
  workload: WorkloadSummary;
  values: RowValues;
  /** False if the list can only reject it. */
  isApprovable: boolean;
  gate: Pick<GateView, 'nodeId' | 'evidenceDigest'>;
  /** What an approval runs. */
  actions: readonly ProposedAction[];
};

/** Whether a row has room for these actions with all their parameters. */
function fitsRow(actions: readonly ProposedAction[]): boolean {
  const texts = actions.flatMap(({ title, parameters = {} }) => [
    title,
    ...Object.entries(parameters).flatMap(([name, value]) => [
      name,
      stringifyValue(value),
    ]),
  ]);
  return (
    actions.length <= MAX_LISTED_ACTIONS &&
    texts.join('').length <= MAX_CHARACTERS
  );
}

/** Why the user must open the gate's page to approve. Undefined if a list is enough. */
export function getReasonToOpenGate(
  { gate, questions, actions, totals }: GateDossier,
  /** Undefined if they could not be loaded. */
  files: readonly Artifact[] | undefined,
):
  | 'cannot'
  | 'problem'
  | 'policyError'
  | 'selection'
  | 'question'
  | 'incomplete'
  | 'perhapsDone'
  | 'destructive'
  | 'maybeDestructive'
  | 'objection'
  | 'permissions'
  | 'evidence'
  | 'amount'
  | 'details'
  | undefined {
  if (!gate.viewer.mayDecide) return 'cannot';
  if (gate.problem || gate.evidenceChanged) return 'problem';
  if (gate.policy?.reasons.some(({ code }) => code === POLICY_ERROR))
    return 'policyError';
  // A row has no room for the values and files that such a gate asks about, nor to confirm newer runs.
  if (!gate.proposalDigest)
    return questions.length > 0 ? 'question' : 'details';
  // An approval of everything would replace what another approver changed.
  if (findLastApproval(gate.decisions)?.selection) return 'selection';
  const isObjected = ({ objection }: GateDossier['actions'][number]) =>
    objection && (objection.otherAction?.isSameKind ?? true);
  if (actions.some(isObjected)) return 'objection';
  if (questions.length > 0) return 'question';
  if (gate.policy?.reasons.some(({ code }) => code === 'incomplete'))
    return 'incomplete';
  const isNew = ({ before }: GateDossier['actions'][number]) =>
    !before || before.kind === 'done';
  const isUnknown = gate.policy?.reasons.some(
    ({ code }) => code === 'earlier-unknown',
  );
  if (isUnknown || !actions.every(isNew)) return 'perhapsDone';
  if (
    totals?.destructive ||
    actions.some(({ proposed }) => proposed.destructive)
  )
    return 'destructive';
  const running = actions.flatMap(({ runs }) => runs ?? []);
  if (running.some(({ use }) => use !== undefined)) return 'permissions';
  if (!files) return 'problem';
  if (hasEvidence(files)) return 'evidence';
  if (running.some(({ destructive }) => destructive !== false))
    return 'maybeDestructive';
  if (addAmounts(running).unreadable > 0) return 'amount';
  const isShown =
    running.length > 0 &&
    fitsRow(running) &&
    actions.every(({ verdict }) => verdict !== 'deny');
  return isShown ? undefined : 'details';
}
