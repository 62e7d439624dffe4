import {
  addAmounts,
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
  own: PipelineVerdict | undefined;
  openedAt: string;
  /** What the rules have passed today. */
  spent: DailyUsage;
  /** True if the action at this place needs no room: it is counted already, or it does not run. */
  isFree?(place: number): boolean;
  /** True if the config takes an unknown requester for nobody who matters. */
  trustsUnknown: boolean;
}

/** Stands for reasons that did not fit into a verdict, so nobody knows them. */
const TRUNCATED_REASONS_CODE = 'more';

/** Many people write one thousand as 1.000. */
const AMBIGUOUS_THOUSANDS_PATTERN = /^[1-9]\d{0,2}\.\d{3}$/;

const NO_AMOUNT_MESSAGE =
  "the daily limit can't count an action without the parameters amount and currency";

/**
 * The only place where a team's rule takes the place of the platform's reasons. Returns the platform's verdict without the
 * reasons that are overruled, and the actions that pass because of that. It never touches a denial.
 */
export function overruleWithTeamRules(facts: OverruleContext): {
  platform: PolicyVerdict;
  passes: AutoApproval[];
} {
  const { input, platform, own, isFree } = facts;
  const frame = platform.teamsMayOverrule;
  const rules = own?.rules ?? [];
  if (
    !frame ||
    !own ||
    rules.length === 0 ||
    input.gate.terms.mode === 'Manual'
  )
    return { platform, passes: [] };
  const passes: AutoApproval[] = [];
  const passed = new Map<string, ActionVerdict>();
  const held: ActionVerdict[] = [];
  let { spent } = facts;
  for (const [place, action] of input.actions.entries()) {
    const { id } = action;
    if (!mayOverrule(platform, id, frame) || !allowsAction(own, id)) continue;
    const found = findMatchingRule(action, place, { ...facts, spent, frame });
    if (found?.why) held.push({ id, verdict: 'review', reasons: [found.why] });
    else if (found) {
      passed.set(id, {
        id,
        verdict: 'allow',
        reasons: [buildAutoApprovalReason(found.rule)],
      });
      passes.push(found.pass);
      if (!isFree?.(place)) spent = addAutoApprovals(spent, [found.pass]);
    }
  }
  const others = (platform.actions ?? []).filter(({ id }) => !passed.has(id));
  // The reasons against the run are only about what can still run.
  const denied = [...(platform.actions ?? []), ...(own.actions ?? [])]
    .filter(({ verdict }) => verdict === 'deny')
    .map(({ id }) => id);
  const isWhole =
    passed.size > 0 &&
    input.actions.every(({ id }) => passed.has(id) || denied.includes(id));
  return {
    platform: {
      ...platform,
      ...(isWhole && { verdict: 'allow', reasons: [] }),
      actions: [...held, ...others, ...passed.values()],
    },
    passes,
  };
}

/** The first rule that passes an action. If none does, the first one that wants to, and why it can't. */
function findMatchingRule(
  action: PolicyAction,
  place: number,
  facts: OverruleContext & { frame: TeamFrame },
): { rule: TeamRule; pass: AutoApproval; why?: PolicyReason } | undefined {
  const { own, spent, frame, isFree } = facts;
  const { amount, problem } = getCountableAmount(action, frame);
  const tried = (own?.rules ?? [])
    .filter(rule => rule.origin && rule.actions.includes(action.id))
    .map(rule => {
      const pass = { place, rule: rule.name, ...(amount && { amount }) };
      const full =
        !isFree?.(place) && findDailyLimitBlocker(spent, pass, { frame, rule });
      const uncounted =
        problem ??
        (rule.amountPerDay && !amount ? NO_AMOUNT_MESSAGE : undefined);
      const why =
        findRuleBlocker(rule, facts) ??
        (uncounted ? buildBlockedReason('amount', uncounted) : undefined) ??
        (full
          ? buildBlockedReason(
              'limit',
              `there is no room for it today: ${full}`,
            )
          : undefined);
      return { rule, pass, why };
    });
  return tried.find(({ why }) => !why) ?? tried[0];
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
    return { problem: 'the point in its amount can also mark thousands' };
  if (!amount && (unreadable > 0 || written !== undefined))
    return { problem: 'its amount is not a number with a currency' };
  const isLimited = Object.keys(amountPerDay).length > 0;
  if (!amount && isLimited && mentionsMoney(action.parameters))
    return { problem: NO_AMOUNT_MESSAGE };
  if (!amount)
    return actionsPerDay === undefined
      ? { problem: 'the platform lets teams pass only actions with an amount' }
      : {};
  // That would make room for others.
  if (amount.value.startsWith('-'))
    return { problem: 'its amount is negative' };
  return Object.hasOwn(amountPerDay, amount.currency)
    ? { amount }
    : {
        problem: `the platform lets teams pass no amount in ${amount.currency}`,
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

/** True if the platform leaves the action to people, and only for reasons that the frame names. */
function mayOverrule(
  platform: PolicyVerdict,
  id: string,
  frame: TeamFrame,
): boolean {
  const against = [
    platform,
    ...(platform.actions ?? []).filter(one => one.id === id),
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

function allowsAction(own: PolicyVerdict, id: string): boolean {
  const named = (own.actions ?? []).filter(one => one.id === id);
  return (named.length > 0 ? named : [own]).every(
    ({ verdict }) => verdict === 'allow',
  );
}

function buildBlockedReason(code: string, why: string): PolicyReason {
  return {
    code: `team-${code}`,
    message: `A team rule would pass this, but ${why}.`,
  };
}

/** Why a rule passes nothing at this gate. */
function findRuleBlocker(
  { origin, until }: TeamRule,
  { input, openedAt, trustsUnknown }: OverruleContext,
): PolicyReason | undefined {
  const requester = input.requester?.toLowerCase();
  if (input.modelReadsInternet)
    return buildBlockedReason(
      'internet',
      'a page from the internet can have told the model',
    );
  if (requester === undefined && !trustsUnknown)
    return buildBlockedReason(
      'requester',
      'the portal does not know who requested the run',
    );
  if (requester !== undefined && origin?.people.includes(requester))
    return buildBlockedReason(
      'requester',
      'the requester of the run has made or changed it',
    );
  if (
    until !== undefined &&
    toLocalDay(input.now.iso, input.now.timeZone) > until
  )
    return buildBlockedReason('ended', `it ended on ${until}`);
  // Argo cuts off the fractions of a second, so a gate never seems to be later than it is.
  return Date.parse(origin?.since ?? '') <= Date.parse(openedAt)
    ? undefined
    : buildBlockedReason('later', 'somebody saved it after this gate opened');
}

function buildAutoApprovalReason({
  name,
  title = name,
}: TeamRule): PolicyReason {
  return { code: RULE_REASON_PREFIX + name, message: `Team rule: ${title}` };
}
