import { PHRASES } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  ActionVerdict,
  PolicyAction,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { getActionVerdict } from './actionVerdicts';
import { readCountableAmount } from './countableAmount';
import {
  addAutoApprovals,
  ALL_AUTO_APPROVALS,
  EMPTY_TOTALS,
  findExceededDailyLimit,
  listCountedAmounts,
  TOTAL_KEYS,
  type DailyUsage,
  type TeamRuleLimits,
} from './dailyLimits';
import type { OverruleContext } from './overruleWithTeamRules';
import { measureAction, readStatedCost } from './statedCost';
import type { AutoApproval } from './teamRule';

/** The limits on all auto-approvals of a pipeline. Each of its two policies can set one. */
export function listAutoApprovalLimits(facts: {
  platform: PolicyVerdict;
  pipelineVerdict: PolicyVerdict | undefined;
}): TeamRuleLimits[] {
  return [facts.pipelineVerdict, facts.platform].flatMap(
    verdict => verdict?.autoApprovalLimits ?? [],
  );
}

/**
 * Lists every action that is allowed without a person, whether by a team rule or by the policies themselves. Those that
 * don't fit into `autoApprovalLimits` need approval instead.
 */
export function limitAutoApprovals(
  facts: OverruleContext,
  allowed: { actionVerdicts?: string; byTeamRules: readonly AutoApproval[] },
): { autoApprovals: AutoApproval[]; blocked: ActionVerdict[] } {
  const { input, isExempt } = facts;
  const limits = listAutoApprovalLimits(facts);
  const rules = new Map(allowed.byTeamRules.map(one => [one.index, one.rule]));
  const autoApprovals: AutoApproval[] = [];
  const blocked: ActionVerdict[] = [];
  if (input.gate.terms.mode === 'Manual') return { autoApprovals, blocked };
  let { usage } = facts;
  for (const [index, action] of input.actions.entries()) {
    if (getActionVerdict(allowed.actionVerdicts, index) !== 'allow') continue;
    const rule = rules.get(index) ?? ALL_AUTO_APPROVALS;
    const autoApproval = { index, rule, ...measureAction(action, facts) };
    const counts = limits.length > 0 && !isExempt?.(index);
    const why = counts && findBlocker(action, autoApproval, usage, facts);
    if (why) {
      const reasons = [
        { code: 'daily-limit', message: `${PHRASES.needsApproval}: ${why}.` },
      ];
      blocked.push({ id: action.id, verdict: 'review', reasons });
      continue;
    }
    autoApprovals.push(autoApproval);
    if (counts) usage = addAutoApprovals(usage, [autoApproval]);
  }
  return { autoApprovals, blocked };
}

function findBlocker(
  action: PolicyAction,
  autoApproval: AutoApproval,
  usage: DailyUsage,
  { isRestored, pipelineVerdict, platform }: OverruleContext,
): string | undefined {
  if (isRestored)
    return "the database was lost or restored today, so it is unknown how much of today's limit is left";
  for (const [source, verdict] of [
    ['pipeline', pipelineVerdict],
    ['platform', platform],
  ] as const) {
    const limit = verdict?.autoApprovalLimits;
    if (!limit) continue;
    const cost = readStatedCost(action, verdict);
    const { problem } = cost ?? readCountableAmount(action, limit);
    if (problem && (cost || limit.amountPerDay)) return problem;
    const totals = usage.get(TOTAL_KEYS[source]) ?? EMPTY_TOTALS;
    const amounts = listCountedAmounts(autoApproval, source);
    const exceeded = findExceededDailyLimit(limit, totals, amounts);
    if (exceeded) return `the limit for all auto-approvals allows ${exceeded}`;
  }
  return undefined;
}
