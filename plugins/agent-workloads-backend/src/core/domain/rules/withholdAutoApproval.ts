import type {
  PolicyReason,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';

/** Keeps the denials of a verdict, and leaves everything else to people. */
export function withholdAutoApproval(
  verdict: PolicyVerdict,
  why: readonly PolicyReason[],
): PolicyVerdict {
  const isAllowed = verdict.verdict === 'allow';
  return {
    ...verdict,
    ...(verdict.verdict !== 'deny' && {
      verdict: 'review',
      reasons: [...new Set([...why, ...(isAllowed ? [] : verdict.reasons)])],
    }),
    actions: verdict.actions?.map(action =>
      action.verdict === 'allow'
        ? { ...action, verdict: 'review', reasons: [] }
        : action,
    ),
  };
}
