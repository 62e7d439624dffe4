import { BudgetStore } from './BudgetStore';
import { createBudgetController } from './createBudgetController';
import { MonthlyBudgets } from './MonthlyBudgets';
import type { CoreServices, ExtensionRegistry, StartLimit } from '../../core';

/** Limits what a pipeline spends on models in a calendar month. */
export function initBudgets(
  services: CoreServices,
  extensions: ExtensionRegistry,
): StartLimit {
  const { db } = services;
  const records = new BudgetStore(db);
  const options = { ...services, records };
  const budgets = new MonthlyBudgets(options);
  extensions.addClusterController((store, wake) =>
    createBudgetController({ ...options, budgets }, store, wake),
  );
  return start => budgets.checkStart(start);
}
