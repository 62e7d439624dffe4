import type { GateDossier } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** These only explain a missed auto-approval, and a manual gate waits whatever the confidence is. */
const ABOUT_CONFIDENCE = /^(confidence|threshold|destructive)-/;

/** The policy's first objection that matters at this waiting gate. Never a reason for auto-approval. */
export function getPolicyReason({
  gate,
  actions,
}: GateDossier): string | undefined {
  const { policy, terms } = gate;
  if (!policy || policy.verdict === 'allow') return undefined;
  const isManual = terms.mode === 'Manual' && policy.verdict === 'review';
  const allowed = actions.filter(({ verdict }) => verdict === 'allow');
  return policy.reasons.find(
    ({ code, message }) =>
      !(isManual && ABOUT_CONFIDENCE.test(code)) &&
      !allowed.some(({ reason }) => reason?.message === message),
  )?.message;
}
