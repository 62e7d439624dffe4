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

/**
 * The parameters whose values the row of an action shows anyway: amount and currency in their column, and the
 * recipient in "Refund 900 EUR to Kim". With more parameters than that, only their names say which is which.
 */
export function getRepeatedNames({
  title,
  use,
  parameters = {},
}: ProposedAction): readonly string[] {
  const money = getAmount(parameters);
  if (!money) return [];
  const inColumn = ['currency', 'currency_code']
    .filter(name => parameters[name] === money.currency)
    .concat('amount');
  const [other, ...more] = Object.entries(parameters).filter(
    ([name]) => !inColumn.includes(name),
  );
  if (!other || more.length > 0 || use) return inColumn;
  const [name, value] = other;
  return typeof value === 'string' && value && title.endsWith(` ${value}`)
    ? [...inColumn, name]
    : inColumn;
}
