import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  withholdApprovals,
  type UpgradeFinding,
} from '../../domain/gate/unconfirmedPolicy';
import { PolicyInterruptedError } from '../PolicyWorker';

/** The verdict of a policy that has findings. It approves nothing, and people can decide even if the policy fails. */
export async function evaluateUnconfirmed(
  policy: { file: string; findings: readonly UpgradeFinding[] },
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
