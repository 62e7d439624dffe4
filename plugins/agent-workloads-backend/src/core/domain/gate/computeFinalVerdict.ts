import type {
  PolicyReason,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { limitAutoApprovals } from '../rules/limitAutoApprovals';
import {
  overruleWithTeamRules,
  type OverruleContext,
} from '../rules/overruleWithTeamRules';
import type { AutoApproval } from '../rules/teamRule';
import { buildVerdictReport } from '../rules/actionVerdicts';
import { joinVerdicts, combinePolicyVerdicts } from './joinVerdicts';
import { buildObjectionVerdict, type ObjectedActions } from './objections';
import {
  INCOMPLETE_CODE,
  requireManualReview,
} from './listManualReviewReasons';
import { POLICY_ERROR_CODE } from '../rules/policyErrors';
import { UNCONFIRMED_POLICY_CODE } from './unconfirmedPolicy';

/** A verdict on a run, with a one-letter code for each action. */
export type FinalVerdict = PolicyVerdict &
  ReturnType<typeof buildVerdictReport>;

/** These cast doubt on all other reasons, so they must never be cut off. */
const WARNING_CODES = [
  INCOMPLETE_CODE,
  POLICY_ERROR_CODE,
  UNCONFIRMED_POLICY_CODE,
];

/** Combines both policies, the team rules and the backend's own checks. Used by gates and by policy trials. */
export function computeFinalVerdict(
  facts: OverruleContext & {
    reviewReasons: readonly PolicyReason[];
    objected?: ObjectedActions;
  },
): { finalVerdict: FinalVerdict; autoApprovals: AutoApproval[] } {
  const { input, pipelineVerdict, reviewReasons, objected } = facts;
  const { platform, autoApprovals: byTeamRules } = overruleWithTeamRules(facts);
  const joint = joinVerdicts(input.actions, [
    combinePolicyVerdicts(input, { platform, pipelineVerdict }),
    ...(objected ? [buildObjectionVerdict(objected)] : []),
  ]);
  const { actionVerdicts } = buildVerdictReport(input.actions, joint);
  const { autoApprovals, blocked } = limitAutoApprovals(facts, {
    actionVerdicts,
    byTeamRules,
  });
  const verdict = requireManualReview(
    { ...joint, actions: [...(joint.actions ?? []), ...blocked] },
    input,
    [...reviewReasons],
  );
  const reasons = [
    ...verdict.reasons,
    ...(verdict.verdict === 'review' ? reviewReasons : []),
  ];
  const report = buildVerdictReport(input.actions, { ...verdict, reasons }, [
    ...reasons.filter(({ code }) => WARNING_CODES.includes(code)),
    ...(pipelineVerdict?.reasons ?? []),
    ...(pipelineVerdict?.actions ?? []).flatMap(action => action.reasons),
  ]);
  return { finalVerdict: { ...verdict, ...report }, autoApprovals };
}
