import type {
  PolicyReason,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  overruleWithTeamRules,
  type OverruleContext,
} from '../rules/overruleWithTeamRules';
import type { AutoApproval } from '../rules/teamRule';
import { buildVerdictReport } from './actionVerdicts';
import { joinVerdicts, combinePolicyVerdicts } from './joinVerdicts';
import { buildObjectionVerdict, type ObjectedActions } from './objections';
import { requireManualReview } from './listManualReviewReasons';

/** A verdict on a run, with a one-letter code for each action. */
export type FinalVerdict = PolicyVerdict &
  ReturnType<typeof buildVerdictReport>;

/** Combines both policies, the team rules and the backend's own checks. Used by gates and by policy trials. */
export function computeFinalVerdict(
  facts: OverruleContext & {
    reviewReasons: readonly PolicyReason[];
    objected?: ObjectedActions;
  },
): { finalVerdict: FinalVerdict; autoApprovals: AutoApproval[] } {
  const { input, pipelineVerdict, reviewReasons, objected } = facts;
  const { platform, autoApprovals } = overruleWithTeamRules(facts);
  const joint = joinVerdicts(input.actions, [
    combinePolicyVerdicts(input, { platform, pipelineVerdict }),
    ...(objected ? [buildObjectionVerdict(objected)] : []),
  ]);
  const isObjected = new Set(objected?.ids);
  const verdict = requireManualReview(joint, input, [...reviewReasons]);
  return {
    finalVerdict: { ...verdict, ...buildVerdictReport(input.actions, verdict) },
    autoApprovals: autoApprovals.filter(
      ({ index }) => !isObjected.has(input.actions[index]?.id ?? ''),
    ),
  };
}
