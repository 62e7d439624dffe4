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
    forPeople: readonly PolicyReason[];
    objected?: ObjectedActions;
  },
): { joined: FinalVerdict; passes: AutoApproval[] } {
  const { input, own, forPeople, objected } = facts;
  const { platform, passes } = overruleWithTeamRules(facts);
  const joint = joinVerdicts(input.actions, [
    combinePolicyVerdicts(input, { platform, own }),
    ...(objected ? [buildObjectionVerdict(objected)] : []),
  ]);
  const isObjected = new Set(objected?.ids);
  const verdict = requireManualReview(joint, input, [...forPeople]);
  return {
    joined: { ...verdict, ...buildVerdictReport(input.actions, verdict) },
    passes: passes.filter(
      ({ place }) => !isObjected.has(input.actions[place]?.id ?? ''),
    ),
  };
}
