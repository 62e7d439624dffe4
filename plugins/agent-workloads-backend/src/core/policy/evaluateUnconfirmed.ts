import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  withholdApprovals,
  type UnconfirmedPolicy,
} from '../domain/gate/unconfirmedPolicy';
import { PolicyInterruptedError } from './PolicyWorker';

/** The verdict of a held policy. It approves nothing, and people can decide even if the policy fails. */
export async function evaluateUnconfirmed(
  policy: UnconfirmedPolicy,
  signal: AbortSignal,
  evaluate: () => Promise<PolicyVerdict>,
): Promise<PolicyVerdict> {
  const verdict = await evaluate().catch(error => {
    // The next try may have a denial.
    if (signal.aborted || error instanceof PolicyInterruptedError) throw error;
    return undefined;
  });
  return withholdApprovals(verdict, policy);
}
