import { SPOT_CHECK_REASON_CODE } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  ActionVerdict,
  PolicyAction,
  PolicyInput,
  PolicyReason,
  PolicyVerdict,
  TeamFrame,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { MORE_REASONS_CODE } from './actionVerdicts';
import { POLICY_ERROR_CODE } from './policyErrors';
import { NO_AMOUNT_MESSAGE, readCountableAmount } from './countableAmount';
import {
  findDailyLimitBlocker,
  addAutoApprovals,
  listCountedAmounts,
  type DailyUsage,
} from './dailyLimits';
import { toLocalDay } from './days';
import { discountRequestClaims } from './discountRequestClaims';
import { measureAction, readStatedCost } from './statedCost';
import {
  RULE_MATCHES,
  RULE_REASON_PREFIX,
  type AutoApproval,
  type TeamRule,
} from './teamRule';

/** The verdict of a pipeline's own policy, and its team rules. */
export interface PipelineVerdict extends PolicyVerdict {
  rules?: readonly TeamRule[];
  /** True if the team rules exceeded the time limit. */
  areRulesSkipped?: boolean;
  /** Set for a request if the decision allows whatever it doesn't deny. That approves nothing by itself. */
  isOnlyVeto?: boolean;
}

export interface OverruleContext {
  input: PolicyInput;
  platform: PolicyVerdict;
  pipelineVerdict: PipelineVerdict | undefined;
  openedAt: string;
  /** What was auto-approved today. */
  usage: DailyUsage;
  /** True if the action at this index does not use up the limits: it is already counted, or it does not run. */
  isExempt?(index: number): boolean;
  /** True if the config lets team rules apply when the requester is unknown. */
  allowUnknownRequester: boolean;
  /** True if people decide at this gate what the rules with spot checks would approve. */
  isSpotCheck?: boolean;
  paused?: { has(rule: string): boolean };
  /** True if today's usage may be incomplete, because the database was lost or restored. */
  isRestored?: boolean;
}

export const RULES_SKIPPED_REASON = {
  code: 'team-timeout',
  message:
    'The auto-approval rules took too long for this gate, so none applies.',
};

const RESTORED_REASON = buildBlockedReason(
  'restored',
  "the database was lost or restored today, so it is unknown how much of today's limit is left",
);

const SPOT_CHECK_REASON = {
  code: SPOT_CHECK_REASON_CODE,
  message:
    'Spot check: an auto-approval rule matches, but one gate in ten still needs approval.',
};

/**
 * The only place where a team rule overrules the platform's reasons. Returns the platform's verdict without the
 * overruled reasons, and the actions that are auto-approved as a result. It never overrules a denial. A request's own
 * claims are discounted first, so that a rule with its limits approves it instead.
 */
export function overruleWithTeamRules(facts: OverruleContext): {
  platform: PolicyVerdict;
  autoApprovals: AutoApproval[];
} {
  const { input, pipelineVerdict, isExempt } = facts;
  const platform = discountRequestClaims(facts);
  const frame = platform.teamsMayOverrule;
  const rules = pipelineVerdict?.rules ?? [];
  if (pipelineVerdict?.areRulesSkipped && platform.verdict === 'review') {
    const reasons = [...platform.reasons, RULES_SKIPPED_REASON];
    return { platform: { ...platform, reasons }, autoApprovals: [] };
  }
  if (
    !frame ||
    !pipelineVerdict ||
    rules.length === 0 ||
    input.gate.terms.mode === 'Manual'
  )
    return { platform, autoApprovals: [] };
  const autoApprovals: AutoApproval[] = [];
  const autoApproved = new Map<string, ActionVerdict>();
  const blocked: ActionVerdict[] = [];
  let { usage } = facts;
  for (const [index, action] of input.actions.entries()) {
    const { id } = action;
    if (!mayOverrule(platform, id, frame) || !allowsAction(pipelineVerdict, id))
      continue;
    const match = findMatchingRule(action, index, { ...facts, usage, frame });
    if (!match) continue;
    const { rule, autoApproval } = match;
    const isChecked =
      facts.isSpotCheck && rule.origin?.acceptedRate !== undefined;
    const reason =
      match.reason ??
      (isChecked ? SPOT_CHECK_REASON : facts.isRestored && RESTORED_REASON);
    if (reason) {
      blocked.push({ id, verdict: 'review', reasons: [reason] });
      continue;
    }
    const reasons = [buildAutoApprovalReason(rule)];
    autoApproved.set(id, { id, verdict: 'allow', reasons });
    autoApprovals.push(autoApproval);
    if (!isExempt?.(index)) usage = addAutoApprovals(usage, [autoApproval]);
  }
  const others = (platform.actions ?? []).filter(
    ({ id }) => !autoApproved.has(id),
  );
  // The reasons against the run are only about what can still run.
  const denied = [
    ...(platform.actions ?? []),
    ...(pipelineVerdict.actions ?? []),
  ]
    .filter(({ verdict }) => verdict === 'deny')
    .map(({ id }) => id);
  const coversAllActions =
    autoApproved.size > 0 &&
    input.actions.every(
      ({ id }) => autoApproved.has(id) || denied.includes(id),
    );
  return {
    platform: {
      ...platform,
      ...(coversAllActions && { verdict: 'allow', reasons: [] }),
      actions: [...blocked, ...others, ...autoApproved.values()],
    },
    autoApprovals,
  };
}

/** The first rule that auto-approves an action. If none does, the first one that matches, and why it is blocked. */
function findMatchingRule(
  action: PolicyAction,
  index: number,
  facts: OverruleContext & { frame: TeamFrame },
):
  | { rule: TeamRule; autoApproval: AutoApproval; reason?: PolicyReason }
  | undefined {
  const { pipelineVerdict, usage, frame, isExempt } = facts;
  const problem = findAmountProblem(action, facts);
  const measured = measureAction(action, facts);
  const cost = readStatedCost(action, pipelineVerdict);
  const { amount } = cost ?? measured;
  const candidates = (pipelineVerdict?.rules ?? [])
    .filter(rule => rule.origin && rule.actions.includes(action.id))
    .map(rule => {
      const autoApproval = {
        index,
        rule: rule.name,
        ...measured,
      };
      const exceededLimit =
        !isExempt?.(index) &&
        findDailyLimitBlocker(usage, autoApproval, { frame, rule });
      const uncounted =
        problem ??
        cost?.problem ??
        (rule.amountPerDay && !amount ? NO_AMOUNT_MESSAGE : undefined);
      const reason =
        findRuleBlocker(rule, facts) ??
        (uncounted ? buildBlockedReason('amount', uncounted) : undefined) ??
        (exceededLimit
          ? buildBlockedReason(
              'limit',
              `today's limit would be exceeded: ${exceededLimit}`,
            )
          : undefined);
      return { rule, autoApproval, reason };
    });
  return candidates.find(({ reason }) => !reason) ?? candidates[0];
}

/** Why the platform's limits can't count the action. */
function findAmountProblem(
  action: PolicyAction,
  facts: OverruleContext & { frame: TeamFrame },
): string | undefined {
  const { platform, frame } = facts;
  const { amount, problem } =
    readStatedCost(action, platform) ?? readCountableAmount(action, frame);
  if (problem) return problem;
  // A pipeline's cost is no substitute, or a team could approve anything by stating a small one.
  if (!amount && frame.actionsPerDay === undefined)
    return 'the platform only lets teams auto-approve actions with an amount';
  const counted = listCountedAmounts(measureAction(action, facts), 'platform');
  const unlisted = counted.find(
    ({ currency }) => !Object.hasOwn(frame.amountPerDay ?? {}, currency),
  );
  return (
    unlisted &&
    `the platform doesn't let teams auto-approve amounts in ${unlisted.currency}`
  );
}

/** True if the platform requires a review of the action, and only for reasons that teams may overrule. */
function mayOverrule(
  platform: PolicyVerdict,
  id: string,
  frame: TeamFrame,
): boolean {
  const against = [
    platform,
    ...(platform.actions ?? []).filter(entry => entry.id === id),
  ].filter(({ verdict }) => verdict !== 'allow');
  return (
    against.length > 0 &&
    against.every(
      ({ verdict, reasons }) =>
        verdict === 'review' &&
        reasons.length > 0 &&
        reasons.every(
          ({ code }) =>
            code !== MORE_REASONS_CODE &&
            code !== POLICY_ERROR_CODE &&
            frame.reasons.includes(code),
        ),
    )
  );
}

function allowsAction(pipelineVerdict: PolicyVerdict, id: string): boolean {
  const named = (pipelineVerdict.actions ?? []).filter(
    entry => entry.id === id,
  );
  return (named.length > 0 ? named : [pipelineVerdict]).every(
    ({ verdict }) => verdict === 'allow',
  );
}

function buildBlockedReason(code: string, why: string): PolicyReason {
  return {
    code: `team-${code}`,
    message: `${RULE_MATCHES}, but ${why}.`,
  };
}

/** Why a rule auto-approves nothing at this gate. */
function findRuleBlocker(
  { name, origin, until }: TeamRule,
  { input, openedAt, allowUnknownRequester, paused }: OverruleContext,
): PolicyReason | undefined {
  const requester = input.requester?.toLowerCase();
  if (paused?.has(name))
    return buildBlockedReason(
      'paused',
      "it's paused, because people rejected too many of its spot checks",
    );
  if (input.modelReadsInternet)
    return buildBlockedReason(
      'internet',
      'a web page could have manipulated the model',
    );
  if (requester === undefined && !allowUnknownRequester)
    return buildBlockedReason('requester', 'the requester is unknown');
  if (requester !== undefined && origin?.people.includes(requester))
    return buildBlockedReason(
      'requester',
      'the requester created or edited the rule',
    );
  if (input.hasUnknownAuthor && !allowUnknownRequester)
    return buildBlockedReason('requester', 'nobody knows who chose the values');
  if (input.authors?.some(ref => origin?.people.includes(ref.toLowerCase())))
    return buildBlockedReason(
      'requester',
      'somebody who chose the values created or edited the rule',
    );
  if (
    until !== undefined &&
    toLocalDay(input.now.iso, input.now.timeZone) > until
  )
    return buildBlockedReason('ended', `it expired on ${until}`);
  // Argo cuts off the fractions of a second, so a gate never seems to be later than it is.
  return Date.parse(origin?.since ?? '') <= Date.parse(openedAt)
    ? undefined
    : buildBlockedReason('later', 'it was saved after this gate opened');
}

function buildAutoApprovalReason({
  name,
  title = name,
}: TeamRule): PolicyReason {
  return {
    code: RULE_REASON_PREFIX + name,
    message: `Auto-approval rule: ${title}`,
  };
}
