import type {
  PolicyAction,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { isRecord } from '../isRecord';
import { readCountableAmount, type CountableAmount } from './countableAmount';
import type { AutoApproval } from './teamRule';

/** What a policy says that an action costs, or why its limits can't count it. Undefined if it states no costs at all. */
export function readStatedCost(
  action: PolicyAction,
  verdict: PolicyVerdict | undefined,
): CountableAmount | undefined {
  const costs = verdict?.autoApprovalLimits?.costs;
  if (!costs) return undefined;
  if (!Object.hasOwn(costs, action.id))
    return { problem: 'the policy states no cost for this action' };
  const cost = costs[action.id];
  const parameters = isRecord(cost)
    ? { amount: cost.value, currency: cost.currency }
    : {};
  const { amount } = readCountableAmount({ ...action, parameters }, {});
  return amount
    ? { amount }
    : {
        problem:
          'the cost that the policy states is negative or unreadable. It must look like {"value": 20, "currency": "EUR"}',
      };
}

/** What an action adds to the daily totals of each policy. */
export function measureAction(
  action: PolicyAction,
  verdicts: {
    platform: PolicyVerdict;
    pipelineVerdict: PolicyVerdict | undefined;
  },
): Pick<AutoApproval, 'amount' | 'costs'> {
  const { amount } = readCountableAmount(action, {});
  const platform = readStatedCost(action, verdicts.platform)?.amount;
  const pipeline = readStatedCost(action, verdicts.pipelineVerdict)?.amount;
  return {
    ...(amount && { amount }),
    ...((platform || pipeline) && { costs: { platform, pipeline } }),
  };
}
