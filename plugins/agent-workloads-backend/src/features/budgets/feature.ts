import { BudgetStore } from './BudgetStore';
import { createBudgetController } from './createBudgetController';
import type { StartLimit } from '../../core/admission/admission';
import type { BudgetServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { checkBudget } from './budgets';

/** Limits what a pipeline spends on models in a calendar month. */
export function initBudgets(
  services: BudgetServices,
  extensions: ExtensionRegistry,
): StartLimit {
  const own = { ...services, records: new BudgetStore(services.db) };
  extensions.addClusterController((store, wake) =>
    createBudgetController(own, store, wake),
  );
  return start => checkBudget(own, start);
}
