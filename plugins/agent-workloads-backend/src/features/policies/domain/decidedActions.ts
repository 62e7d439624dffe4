import type { PolicyAction } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { getActionVerdict } from '../../../core/domain/rules/actionVerdicts';
import { toLocalDay } from '../../../core/domain/rules/days';
import type { GateEvaluation } from '../../../core/policy/GateEvaluationStore';

/** An action that people decided. */
export interface DecidedAction {
  action: PolicyAction;
  /** In the proposal. */
  index: number;
  gate: Pick<GateEvaluation, 'workflowUid' | 'nodeId'>;
  day: string;
  /** False if anyone rejected, excluded or edited it, or sent it back. */
  isApproved: boolean;
  /** True if the pipeline's current rules would have approved it. */
  isCovered?: boolean;
  /** The names of the rules that match it, whatever their daily limits. */
  matchedBy?: readonly string[];
}

/** Leaves out what a policy allowed or denied, because people don't look at that. */
export function listDecidedActions(gate: GateEvaluation): DecidedAction[] {
  const { input, outcome, objected = [], workflowUid, nodeId } = gate;
  if (gate.byPolicy || outcome === 'TimedOut') return [];
  const day = toLocalDay(gate.at, input.now.timeZone);
  const isManual = input.gate.terms.mode === 'Manual';
  return input.actions.flatMap((action, index) => {
    const verdict = getActionVerdict(gate.actionVerdicts, index);
    const isApproved = outcome === 'Approved' && !objected.includes(action.id);
    return verdict === 'review' || (verdict === 'allow' && isManual)
      ? { action, index, gate: { workflowUid, nodeId }, day, isApproved }
      : [];
  });
}

export function getAmount({ action }: DecidedAction): number {
  return action.amount?.value ?? 0;
}

export function countGates(decided: readonly DecidedAction[]): number {
  return new Set(decided.map(({ gate }) => gate.workflowUid + gate.nodeId))
    .size;
}
