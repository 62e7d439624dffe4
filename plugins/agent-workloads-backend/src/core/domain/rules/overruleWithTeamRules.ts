import {
  addAmounts,
  SPOT_CHECK_REASON_CODE,
  type Money,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  ActionVerdict,
  PolicyAction,
  PolicyInput,
  PolicyReason,
  PolicyVerdict,
  TeamFrame,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  findDailyLimitBlocker,
  addAutoApprovals,
  type DailyUsage,
} from './dailyLimits';
import { toLocalDay } from './days';
import {
  RULE_REASON_PREFIX,
  type AutoApproval,
  type TeamRule,
} from './teamRule';
import { splitIdentifier } from './unknownFields';

/** The verdict of a pipeline's own policy, and its team rules. */
export interface PipelineVerdict extends PolicyVerdict {
  rules?: readonly TeamRule[];
}

export interface OverruleContext {
  input: PolicyInput;
  platform: PolicyVerdict;
  pipelineVerdict: PipelineVerdict | undefined;
  openedAt: string;
  /** What the rules have auto-approved today. */
  usage: DailyUsage;
  /** True if the action at this index does not use up the limits: it is already counted, or it does not run. */
  isExempt?(index: number): boolean;
  /** True if the config lets team rules apply when the requester is unknown. */
  allowUnknownRequester: boolean;
  /** True if people decide at this gate what the rules with spot checks would approve. */
  isSpotCheck?: boolean;
  paused?: { has(rule: string): boolean };
}

const SPOT_CHECK_REASON = {
  code: SPOT_CHECK_REASON_CODE,
  message:
    'Spot check: an auto-approval rule matches, but one gate in ten still needs approval.',
};

/** Stands for reasons that did not fit into a verdict, and are therefore unknown. */
const TRUNCATED_REASONS_CODE = 'more';

/** Many people write one thousand as 1.000. */
const AMBIGUOUS_THOUSANDS_PATTERN = /^[1-9]\d{0,2}\.\d{3}$/;

const NO_AMOUNT_MESSAGE =
  "the daily limit can't count an action without the parameters amount and currency";

/**
 * The only place where a team rule overrules the platform's reasons. Returns the platform's verdict without the
 * overruled reasons, and the actions that are auto-approved as a result. It never overrules a denial.
 */
export function overruleWithTeamRules(facts: OverruleContext): {
  platform: PolicyVerdict;
  autoApprovals: AutoApproval[];
} {
  const { input, platform, pipelineVerdict, isExempt } = facts;
  const frame = platform.teamsMayOverrule;
  const rules = pipelineVerdict?.rules ?? [];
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
    const reason = match.reason ?? (isChecked && SPOT_CHECK_REASON);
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
  const { amount, problem } = getCountableAmount(action, frame);
  const candidates = (pipelineVerdict?.rules ?? [])
    .filter(rule => rule.origin && rule.actions.includes(action.id))
    .map(rule => {
      const autoApproval = {
        index,
        rule: rule.name,
        ...(amount && { amount }),
      };
      const exceededLimit =
        !isExempt?.(index) &&
        findDailyLimitBlocker(usage, autoApproval, { frame, rule });
      const uncounted =
        problem ??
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

/** The amount that counts against the limits, or why they can't count the action. */
function getCountableAmount(
  action: PolicyAction,
  { amountPerDay = {}, actionsPerDay }: TeamFrame,
): { amount?: Money; problem?: string } {
  const { sums, unreadable } = addAmounts([action]);
  const [amount] = sums;
  const written = action.parameters?.amount;
  if (typeof written === 'string' && AMBIGUOUS_THOUSANDS_PATTERN.test(written))
    return {
      problem: 'the point in the amount could be a thousands separator',
    };
  if (!amount && (unreadable > 0 || written !== undefined))
    return {
      problem:
        "the amount isn't a number with a currency, in the top-level parameters amount and currency",
    };
  const isLimited = Object.keys(amountPerDay).length > 0;
  if (!amount && isLimited && mentionsMoney(action.parameters))
    return { problem: NO_AMOUNT_MESSAGE };
  if (!amount)
    return actionsPerDay === undefined
      ? {
          problem:
            'the platform only lets teams auto-approve actions with an amount',
        }
      : {};
  // A negative amount would free up the limit for other actions.
  if (amount.value.startsWith('-'))
    return { problem: 'the amount is negative' };
  return Object.hasOwn(amountPerDay, amount.currency)
    ? { amount }
    : {
        problem: `the platform doesn't let teams auto-approve amounts in ${amount.currency}`,
      };
}

/** True for a number beside a currency, or in a field such as `amount_cents`, at any depth. */
function mentionsMoney(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const fields = Object.entries(value);
  const has = (name: string, ...words: string[]) =>
    splitIdentifier(name).some(word => words.includes(word));
  const hasCurrency = fields.some(([name]) => has(name, 'currency'));
  return fields.some(([name, inner]) =>
    typeof inner === 'object'
      ? mentionsMoney(inner)
      : /^-?\d[\d.,]*$/.test(String(inner)) &&
        (hasCurrency || has(name, 'amount', 'cents')),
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
            code !== TRUNCATED_REASONS_CODE && frame.reasons.includes(code),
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
    message: `An auto-approval rule matches, but ${why}.`,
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
