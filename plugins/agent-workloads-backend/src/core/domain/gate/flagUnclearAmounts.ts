import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { isRecord } from '../isRecord';

type ActionVerdictEntry = NonNullable<PolicyVerdict['actions']>[number];

/**
 * Requires a review of actions whose `amount` is null, true or false. Rego sorts these below all numbers, so any policy
 * with a limit like `amount <= 100` would auto-approve them.
 */
export function flagUnclearAmounts(
  actions: ReadonlyArray<{ id: string; parameters?: object }>,
): ActionVerdictEntry[] {
  return actions.flatMap(({ id, parameters }) => {
    const amount = findUnclearAmount(parameters);
    if (amount === undefined) return [];
    const reason = {
      code: 'amount-unclear',
      message: `The amount is ${amount}, which isn't a number.`,
      wouldPass: 'A number in the field "amount".',
    };
    return { id, verdict: 'review', reasons: [reason] };
  });
}

/** Tool calls have their amount one level deeper. */
function findUnclearAmount(value: unknown): string | undefined {
  if (Array.isArray(value)) return value.map(findUnclearAmount).find(Boolean);
  if (!isRecord(value)) return undefined;
  const { amount } = value;
  return amount === null || typeof amount === 'boolean'
    ? String(amount)
    : Object.values(value).map(findUnclearAmount).find(Boolean);
}
