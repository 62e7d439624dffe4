import { addAmounts } from './amounts';
import type { ActionTotals, GateDossier } from './api';

/** The most actions that a list shows for one gate. @public */
export const MAX_LISTED_ACTIONS = 3;

/** Adds up the actions that an approval of the gate would run. @public */
export function getActionTotals({
  actions,
  totals,
}: Pick<GateDossier, 'actions' | 'totals'>): ActionTotals {
  if (totals) return totals;
  const running = actions.flatMap(({ runs }) => runs ?? []);
  const { sums, unreadable } = addAmounts(running);
  return {
    actions: running.length,
    destructive: running.filter(action => action.destructive).length,
    failedChecks: running.filter(({ evidence }) => evidence?.failedCheck)
      .length,
    sums: [...sums],
    unreadable,
  };
}
