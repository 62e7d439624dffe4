import { BudgetStore } from './BudgetStore';
import { createBudgetController } from './createBudgetController';
import type { StartLimit } from '../../core/admission/admission';
import type { CoreServices } from '../../core/wiring/createCoreServices';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { checkBudget } from './budgets';

/** Limits what a pipeline spends on models in a calendar month. */
export function initBudgets(
  services: CoreServices,
  extensions: ExtensionRegistry,
): StartLimit {
  const own = { ...services, records: new BudgetStore(services.db) };
  extensions.addClusterController((store, wake) =>
    createBudgetController(own, store, wake),
  );
  return start => checkBudget(own, start);
}
