import type {
  PolicyInput,
  PolicyReason,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  PHRASES,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Proposal } from '../contract/proposal';
import { listRepeatReviewReasons } from './doneBefore';

/** In Policy mode there are no approvers, so the policy may decide despite these reasons. */
const POLICY_MODE_IGNORED_CODES = ['done-differently', 'needs-person'];

const POLICY_UPDATED_REASON = {
  code: 'policy-updated',
  message: `${PHRASES.needsApproval}: the policy was upgraded after this gate opened.`,
};

export const INCOMPLETE_CODE = 'incomplete';

export const NEEDS_PERSON_REASON = {
  code: 'needs-person',
  message: `${PHRASES.needsApproval}: it runs with the approver's permissions.`,
  wouldPass:
    'Actions and templates that the config lists in agentWorkloads.approvals.withoutPeople.',
};

/**
 * Lists the reasons why a gate needs a manual review even if the policy allows it. Empty if the policy's verdict
 * stands.
 */
export function listManualReviewReasons({
  gate,
  proposal,
  isSentBack,
  isUpdated,
  needsPerson = false,
  limitReached = false,
}: {
  gate: Pick<WorkloadGate, 'attempt' | 'doneBefore' | 'terms'>;
  /** Undefined if the agent wrote none. */
  proposal: Proposal | undefined;
  /** True if the last proposal that approvers decided on was sent back. */
  isSentBack: boolean;
  /** True if the shipped policy has changed since it first evaluated this gate. */
  isUpdated: boolean;
  /** True if one of the actions may not run with the backend's service credentials. */
  needsPerson?: boolean;
  /** True if the run's budget kept a step from calling the model. */
  limitReached?: boolean;
}): PolicyReason[] {
  const { actions = [], questions = [], incomplete } = proposal ?? {};
  // A gate of an older release has no record of earlier attempts, and nobody could decide in the policy's place.
  const isOldPolicyGate =
    gate.terms.mode === 'Policy' && gate.doneBefore === undefined;
  const reasons = [
    (limitReached || Boolean(incomplete)) && {
      code: INCOMPLETE_CODE,
      message: limitReached
        ? `${PHRASES.needsApproval}: the run reached its budget, so the result may be incomplete.`
        : `${PHRASES.needsApproval}: the agent says that its result is incomplete.`,
    },
    questions.length > 0 && {
      code: 'question',
      message: `${PHRASES.needsApproval}: there's a question to answer.`,
    },
    isSentBack &&
      actions.length + questions.length > 0 && {
        code: 'sent-back',
        message: `${PHRASES.needsApproval}: the last proposal was sent back.`,
      },
    ...(actions.length > 0 && !isOldPolicyGate
      ? listRepeatReviewReasons(gate)
      : []),
    needsPerson && NEEDS_PERSON_REASON,
  ].filter(reason => reason !== false);
  // In Policy mode there are no approvers, so a gate with these reasons would wait in vain.
  if (gate.terms.mode === 'Policy')
    return reasons.filter(
      ({ code }) => !POLICY_MODE_IGNORED_CODES.includes(code),
    );
  return isUpdated && reasons.every(reason => reason === NEEDS_PERSON_REASON)
    ? [...reasons, POLICY_UPDATED_REASON]
    : reasons;
}

/** Downgrades the policy's `allow` to `review`. Its verdicts on individual actions are kept. */
export function requireManualReview(
  verdict: PolicyVerdict,
  { actions }: Pick<PolicyInput, 'actions'>,
  reasons: PolicyReason[],
): PolicyVerdict {
  // Approvers must learn this even if the policy has reasons of its own.
  const incomplete = reasons.find(({ code }) => code === INCOMPLETE_CODE);
  if (incomplete && verdict.verdict === 'review')
    return { ...verdict, reasons: [incomplete, ...verdict.reasons] };
  if (reasons.length === 0 || verdict.verdict !== 'allow') return verdict;
  const allowed = actions.map(({ id }) => ({
    id,
    verdict: 'allow' as const,
    reasons: [],
  }));
  return {
    ...verdict,
    verdict: 'review',
    reasons,
    actions: [...(verdict.actions ?? []), ...allowed],
  };
}
