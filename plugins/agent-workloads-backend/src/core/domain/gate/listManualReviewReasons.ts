import type {
  PolicyInput,
  PolicyReason,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Proposal } from '../contract/proposal';
import { listRepeatReviewReasons } from './doneBefore';

/** Where people have no vote, the policy may decide in spite of these doubts. */
const POLICY_MODE_IGNORED_CODES = [
  'earlier-unknown',
  'done-differently',
  'needs-person',
];

const POLICY_UPDATED_REASON = {
  code: 'policy-updated',
  message:
    'The portal got a new version of its policy after this gate opened. An update approves nothing.',
};

export const NEEDS_PERSON_REASON = {
  code: 'needs-person',
  message: 'The portal runs this only with the rights of a person.',
  wouldPass:
    'Actions and templates that the config lists in agentWorkloads.approvals.withoutPeople.',
};

/** Says why only people can approve what the policy would allow. Empty if the policy's verdict counts. */
export function listManualReviewReasons({
  gate,
  proposal,
  isSentBack,
  isUpdated,
  needsPerson = false,
}: {
  gate: Pick<WorkloadGate, 'attempt' | 'doneBefore' | 'terms'>;
  /** Undefined if the agent wrote none. */
  proposal: Proposal | undefined;
  /** True if a person sent the last proposal back that people decided about. */
  isSentBack: boolean;
  /** True if the shipped policy is another one than when it first judged this gate. */
  isUpdated: boolean;
  /** True if the portal may not run one of the actions with its own account. */
  needsPerson?: boolean;
}): PolicyReason[] {
  const { actions = [], questions = [] } = proposal ?? {};
  const reasons = [
    ...(questions.length > 0
      ? [
          {
            code: 'question',
            message:
              'The agent asks a question that only an approver can answer.',
          },
        ]
      : []),
    ...(isSentBack && actions.length + questions.length > 0
      ? [
          {
            code: 'sent-back',
            message:
              'An approver sent the last proposal back, so a person looks at this one.',
          },
        ]
      : []),
    ...(actions.length > 0 ? listRepeatReviewReasons(gate) : []),
    ...(needsPerson ? [NEEDS_PERSON_REASON] : []),
  ];
  // Where people have no vote, a gate with these reasons would wait for nobody.
  if (gate.terms.mode === 'Policy')
    return reasons.filter(
      ({ code }) => !POLICY_MODE_IGNORED_CODES.includes(code),
    );
  return isUpdated && reasons.every(one => one === NEEDS_PERSON_REASON)
    ? [...reasons, POLICY_UPDATED_REASON]
    : reasons;
}

/** Turns an approval by the policy into a question to people. Its verdicts on single actions stay. */
export function requireManualReview(
  verdict: PolicyVerdict,
  { actions }: Pick<PolicyInput, 'actions'>,
  reasons: PolicyReason[],
): PolicyVerdict {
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
