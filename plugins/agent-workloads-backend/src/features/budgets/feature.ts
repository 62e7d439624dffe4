import { createFeature, type Feature } from '../../core/wiring/createFeature';
import { UsageStore } from '../cost';
import {
  ApprovalAnswers,
  ApprovalRequests,
  REQUEST_DEPS,
  RequestStore,
} from '../requests';
import { BudgetStore } from './BudgetStore';
import { createBudgetController } from './createBudgetController';
import { MonthlyBudgets } from './MonthlyBudgets';

/** Limits what a pipeline spends on models in a calendar month. */
export function budgetsFeature(): Feature {
  return createFeature({
    deps: [...REQUEST_DEPS, 'notifications'],
    init(services, extensions) {
      const { db } = services;
      const records = new BudgetStore(db);
      const options = {
        ...services,
        records,
        requestStore: new RequestStore(db),
      };
      const budgets = new MonthlyBudgets({
        ...options,
        usage: new UsageStore(db),
        requests: new ApprovalRequests(options),
        answers: new ApprovalAnswers(options),
      });
      extensions.addStartGuard(({ store, workload }) =>
        budgets.findHold(store, workload),
      );
      extensions.addClusterController((store, wake) =>
        createBudgetController({ ...options, budgets }, store, wake),
      );
    },
  });
}
