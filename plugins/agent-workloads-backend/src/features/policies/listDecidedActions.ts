import { getActionVerdict } from '../../core/domain/gate/actionVerdicts';
import { getActionShape } from './domain/actionShape';
import { toLocalDay } from '../../core/domain/rules/days';
import type { DecidedAction } from './domain/inferTeamRule';
import {
  toGateLink,
  type GateEvaluation,
} from '../../core/policy/GateEvaluationStore';

/** How people decided on each action of a gate. `uiApprovalIds` identifies the approvals given on the gate's page. */
export function listDecidedActions(
  evaluation: GateEvaluation,
  uiApprovalIds: ReadonlySet<string>,
): DecidedAction[] {
  const { input, outcome, approvals = [], objected = [] } = evaluation;
  if (evaluation.byPolicy) return [];
  const gate = toGateLink(evaluation);
  const day = toLocalDay(evaluation.at, input.now.timeZone);
  const people = approvals
    .filter(({ id }) => outcome === 'Approved' && uiApprovalIds.has(id))
    .map(({ by }) => by.toLowerCase());
  return input.actions.map(
    ({ schema: _schema, ...action }: WithSchema, index) => {
      const isObjected = outcome === 'Rejected' || objected.includes(action.id);
      const neededReview =
        getActionVerdict(evaluation.actionVerdicts, index) === 'review';
      return {
        ...{ action, gate, day, isObjected },
        approvedBy: neededReview && !isObjected ? people : [],
      };
    },
  );
}

/** A schema can be large, and no rule tests it. */
type WithSchema = DecidedAction['action'] & { schema?: unknown };

/** The same for actions with the same fields. */
export function getActionShapeKey({
  action,
}: Pick<DecidedAction, 'action'>): string {
  return String(getActionShape(action).fixed);
}
