import { verdictAt } from '../../core/domain/gate/actionVerdicts';
import { shapeOf } from './domain/actionShape';
import { dayIn } from '../../core/domain/rules/days';
import type { Decided } from './domain/findRule';
import { linkOf, type GateCase } from '../../core/policy/GateCases';

/** What people did about each action of a gate. `onPage` has the ids of the approvals that they gave on its page. */
export function decidedActions(
  one: GateCase,
  onPage: ReadonlySet<string>,
): Decided[] {
  const { input, outcome, approvals = [], objected = [] } = one;
  if (one.byPolicy) return [];
  const gate = linkOf(one);
  const day = dayIn(one.at, input.now.timeZone);
  const people = approvals
    .filter(({ id }) => outcome === 'Approved' && onPage.has(id))
    .map(({ by }) => by.toLowerCase());
  return input.actions.map(
    ({ schema: _schema, ...action }: WithSchema, place) => {
      const isObjected = outcome === 'Rejected' || objected.includes(action.id);
      const isAsked = verdictAt(one.actionVerdicts, place) === 'review';
      return {
        ...{ action, gate, day, isObjected },
        approvedBy: isAsked && !isObjected ? people : [],
      };
    },
  );
}

/** A schema can be large, and no rule asks about it. */
type WithSchema = Decided['action'] & { schema?: unknown };

/** The same for actions with the same fields. */
export function fieldsOf({ action }: Pick<Decided, 'action'>): string {
  return String(shapeOf(action).fixed);
}
