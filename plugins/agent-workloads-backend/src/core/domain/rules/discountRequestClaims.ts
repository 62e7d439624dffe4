import { PHRASES } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  ActionVerdict,
  PolicyInput,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { withholdAutoApproval } from './withholdAutoApproval';

/** The default policy's reasons to auto-approve. Copies of it, as on an OPA server, have had them in every release. */
const CLAIM_CODES = ['confidence', 'nothing-proposed'];

// These have the codes that the default policy gives a request without a confidence, so team rules may overrule them alike.
const UNCOUNTED_REASON = {
  code: 'confidence-unknown',
  message: `${PHRASES.needsApproval}: what a request says about itself doesn't auto-approve it.`,
  wouldPass: 'A policy or an auto-approval rule for this pipeline.',
};
const ACTION_REASONS = {
  destructive: { code: 'destructive-action', message: "This can't be undone." },
  unknown: {
    code: 'destructive-unknown',
    message: 'This may not be reversible.',
  },
  reversible: { ...UNCOUNTED_REASON, code: 'action-confidence-low' },
};

/**
 * The platform's verdict, without an auto-approval that only the request's own words support. Whoever asks for approval
 * chooses its confidence and its actions, whereas a pipeline's owners choose the agent that reports them.
 */
export function discountRequestClaims({
  input,
  platform,
  pipelineVerdict,
}: {
  input: PolicyInput;
  platform: PolicyVerdict;
  pipelineVerdict: { isOnlyVeto?: boolean } | undefined;
}): PolicyVerdict {
  const { verdict, reasons } = platform;
  const isClaimed =
    verdict === 'allow' &&
    reasons.length > 0 &&
    reasons.every(({ code }) => CLAIM_CODES.includes(code));
  const hasOwnDecision = pipelineVerdict && !pipelineVerdict.isOnlyVeto;
  // People decide in Manual mode anyway, and flagging actions would cancel the votes that a waiting gate has.
  const isManual = input.gate.terms.mode === 'Manual';
  if (!isClaimed || hasOwnDecision || isManual || !isRequest(input))
    return platform;
  const actions = [...(platform.actions ?? []), ...flagActions(input)];
  return withholdAutoApproval({ ...platform, actions }, [UNCOUNTED_REASON]);
}

/** In inputs that were recorded up to 0.8.0, only the location of its files shows a request. */
export function isRequest(input: PolicyInput): boolean {
  return (
    input.isRequest ??
    (input.artifacts ?? []).some(({ uri }) => uri.startsWith('portal:'))
  );
}

/** A claimed confidence must not lift the platform's limits on team rules either. */
function flagActions({ actions, gate }: PolicyInput): ActionVerdict[] {
  const isStrict = gate.terms.opaPolicy !== 'permissive';
  return actions
    .filter(({ destructive }) => destructive === true || isStrict)
    .map(({ id, destructive }) => {
      const known = destructive ? 'destructive' : 'reversible';
      const reason =
        ACTION_REASONS[destructive === undefined ? 'unknown' : known];
      return { id, verdict: 'review', reasons: [reason] };
    });
}
