import type { PolicyVerdict } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { withholdAutoApproval } from '../rules/withholdAutoApproval';
import { truncate } from '../text';

export const UNCONFIRMED_POLICY_CODE = 'policy-unconfirmed';

const ADVICE = {
  pipeline: "An administrator can confirm it on the pipeline's Policy tab.",
  platform: 'The Setup page tells administrators how to confirm it.',
};

export interface UnconfirmedPolicy {
  file: string;
  source: keyof typeof ADVICE;
}

/** Keeps the denials of a verdict, and leaves everything else to people. Without a verdict, that is everything. */
export function withholdApprovals(
  verdict: PolicyVerdict = { verdict: 'review', reasons: [] },
  { file, source }: UnconfirmedPolicy,
): PolicyVerdict {
  const message = `The policy ${truncate(file, 64)} predates the OPA engine, so a denial may be missing. ${ADVICE[source]}`;
  return withholdAutoApproval(verdict, [
    { code: UNCONFIRMED_POLICY_CODE, message },
  ]);
}
