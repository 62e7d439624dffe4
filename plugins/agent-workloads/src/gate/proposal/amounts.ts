import {
  addAmounts,
  type Money,
  type ProposedAction,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Parameters } from './parameters';

/** The money that an action moves, if it has a readable amount. */
export function getAmount(parameters?: Parameters): Money | undefined {
  return addAmounts([{ parameters }]).sums[0];
}

/** The parameters that the amount column shows. A title never replaces one, because it can say anything. */
export function getRepeatedNames({
  parameters = {},
}: ProposedAction): readonly string[] {
  const money = getAmount(parameters);
  if (!money) return [];
  return ['currency', 'currency_code']
    .filter(name => parameters[name] === money.currency)
    .concat('amount');
}
