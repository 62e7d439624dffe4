import { getActionVerdict } from '../../core/domain/gate/actionVerdicts';
import { getActionShape } from './domain/actionShape';
import { toLocalDay } from '../../core/domain/rules/days';
import type { DecidedAction } from './domain/inferTeamRule';
import {
  toGateLink,
  type GateEvaluation,
} from '../../core/policy/GateEvaluationStore';

/** What people did about each action of a gate. `onPage` has the ids of the approvals that they gave on its page. */
export function listDecidedActions(
  one: GateEvaluation,
  onPage: ReadonlySet<string>,
): DecidedAction[] {
  const { input, outcome, approvals = [], objected = [] } = one;
  if (one.byPolicy) return [];
  const gate = toGateLink(one);
  const day = toLocalDay(one.at, input.now.timeZone);
  const people = approvals
    .filter(({ id }) => outcome === 'Approved' && onPage.has(id))
    .map(({ by }) => by.toLowerCase());
  return input.actions.map(
    ({ schema: _schema, ...action }: WithSchema, place) => {
      const isObjected = outcome === 'Rejected' || objected.includes(action.id);
      const isAsked = getActionVerdict(one.actionVerdicts, place) === 'review';
      return {
        ...{ action, gate, day, isObjected },
        approvedBy: isAsked && !isObjected ? people : [],
      };
    },
  );
}

/** A schema can be large, and no rule asks about it. */
type WithSchema = DecidedAction['action'] & { schema?: unknown };

/** The same for actions with the same fields. */
export function getActionShapeKey({
  action,
}: Pick<DecidedAction, 'action'>): string {
  return String(getActionShape(action).fixed);
}
