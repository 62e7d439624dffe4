import {
  addAmounts,
  type PolicyDraft,
  type RuleOffer,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { daysBetween, toLocalDay } from '../../core/domain/rules/days';
import { overruleWithTeamRules } from '../../core/domain/rules/overruleWithTeamRules';
import {
  RULE_MATCHES,
  RULE_REASON_PREFIX,
  type TeamRule,
} from '../../core/domain/rules/teamRule';
import type { PolicyText } from '../../core/policy/formatRegoErrors';
import {
  toGateLink,
  type GateEvaluation,
} from '../../core/policy/GateEvaluationStore';
import type { RegoEngine } from '../../core/policy/RegoEngine';
import { getActionKind, type ActionKind } from './domain/actionKind';
import {
  listDecidedActions,
  type DecidedAction,
} from './domain/decidedActions';
import { EMPTY_POLICY, upsertTeamRule } from './domain/editRules';
import type { GeneratedRule } from './domain/generateTeamRule';
import {
  reevaluateGates,
  type ReevaluatedGate,
  type TeamRuleContext,
} from './reevaluateGates';

/** A pipeline's policy and recent gates, as seen by the person who would add a rule. */
export interface RuleHistory {
  rego: RegoEngine;
  signal: AbortSignal;
  today: string;
  /** In lower case. */
  author: string;
  policy: PolicyDraft & { name: string };
  rules: readonly TeamRule[];
  /** Has origins only for the rules that are active or paused. */
  team: TeamRuleContext;
  paused: { has(rule: string): boolean };
  /** Newest first, page by page. */
  listGates(): AsyncIterable<readonly GateEvaluation[]>;
  isReadable(gate: GateEvaluation): boolean;
  listUiApprovalIds(ids: string[]): Promise<ReadonlySet<string>>;
}

/** What a replay needs. */
type ReplaySource = Pick<
  RuleHistory,
  'rego' | 'signal' | 'team' | 'listGates' | 'isReadable'
> & { policy: PolicyText };

/** What people decided on one kind of action, newest first. */
export interface KindHistory {
  kind: ActionKind;
  decided: DecidedAction[];
}

export interface Decisions {
  kinds: Map<string, KindHistory>;
  /** How many actions the current rules would have approved. */
  autoApproved: number;
}

/** What a new rule would have done. */
export interface RuleEffect
  extends
    Pick<
      RuleOffer,
      'approved' | 'rejected' | 'fromList' | 'people' | 'overDailyLimit'
    >,
    Pick<RuleOffer, 'sums' | 'rejections' | 'days' | 'gates' | 'spared'> {
  /** The gates at which people approved its actions, newest first. */
  approvedAt: Array<RuleOffer['rejections'][number]['gate']>;
  /** How many actions all rules together would have approved. */
  autoApproved: number;
  /** Why a gate that it matches would still have needed approval. */
  blocker?: string;
}

export const MAX_GATES = 2_000;
/** Bounds the memory of a draft. */
const MAX_ACTIONS = 10_000;
const MAX_REJECTIONS = 20;

/** A rule shows its values to everyone, so it is drafted only from gates that its author may read. */
export async function loadDecisions(
  history: ReplaySource,
  kindKeys?: readonly string[],
): Promise<Decisions> {
  const found: Decisions = { kinds: new Map(), autoApproved: 0 };
  let count = 0;
  const text = history.policy.text || EMPTY_POLICY.text;
  for await (const result of replay(history, text)) {
    const { evaluation, pipelineVerdict, autoApprovals } = result;
    found.autoApproved += autoApprovals.length;
    if (!history.isReadable(evaluation)) continue;
    const covered = new Set(autoApprovals.map(({ index }) => index));
    for (const one of listDecidedActions(evaluation)) {
      const kind = getActionKind(one.action);
      if (count >= MAX_ACTIONS || kindKeys?.includes(kind.key) === false)
        continue;
      count += 1;
      const entry = found.kinds.get(kind.key) ?? { kind, decided: [] };
      const matchedBy = (pipelineVerdict.rules ?? [])
        .filter(
          ({ origin, actions }) => origin && actions.includes(one.action.id),
        )
        .map(({ name }) => name);
      entry.decided.push({
        ...one,
        matchedBy,
        isCovered: covered.has(one.index),
      });
      found.kinds.set(kind.key, entry);
    }
  }
  return found;
}

/** Runs the rule's own Rego on the past gates, so that the form says what the controller would do. */
export async function replayRule(
  history: RuleHistory,
  rule: GeneratedRule,
): Promise<RuleEffect> {
  const { policy, author, today, team } = history;
  const { name } = rule;
  const people = [author, ...(team.origins[name]?.people ?? [])];
  const origins = { ...team.origins, [name]: { people, since: today } };
  const { text } = upsertTeamRule(policy, rule);
  const effect = createEmptyEffect();
  const approvals: Array<{ ids: string[]; actions: number }> = [];
  const approvers = new Set<string>();
  const results = replay({ ...history, team: { ...team, origins } }, text);
  for await (const result of results) {
    const { evaluation, pipelineVerdict, autoApprovals } = result;
    const day = toLocalDay(evaluation.at, evaluation.input.now.timeZone);
    effect.days = Math.max(effect.days, daysBetween(day, today) + 1);
    effect.autoApproved += autoApprovals.length;
    const decided = listDecidedActions(evaluation);
    if (decided.length > 0) effect.gates += 1;
    const ids = new Set(
      pipelineVerdict.rules?.find(other => other.name === name)?.actions,
    );
    const matched = decided.filter(({ action }) => ids.has(action.id));
    if (matched.length === 0) continue;
    const isReadable = history.isReadable(evaluation);
    const indexes = new Set(autoApprovals.map(({ index }) => index));
    // Which actions a full day holds back is chance, so leaving them out could hide a rejection.
    const held = listHeldBack(result);
    const passed = matched.filter(
      ({ index, action }) => indexes.has(index) || held.has(action.id),
    );
    effect.overDailyLimit += passed.filter(
      one => !indexes.has(one.index),
    ).length;
    if (passed.length > 0 && result.finalVerdict.verdict === 'allow')
      effect.spared += 1;
    else if (isReadable) effect.blocker ??= findBlocker(result, team);
    const gate = toGateLink(evaluation);
    const approved = passed.filter(({ isApproved }) => isApproved).length;
    effect.approved += approved;
    effect.rejected += passed.length - approved;
    effect.sums = [
      ...addAmounts([
        ...effect.sums.map(({ value: amount, currency }) => ({
          parameters: { amount, currency },
        })),
        ...passed.map(({ action }) => action),
      ]).sums,
    ];
    for (const { action, isApproved } of isReadable ? passed : []) {
      const [amount] = addAmounts([action]).sums;
      if (!isApproved && effect.rejections.length < MAX_REJECTIONS)
        effect.rejections.push({ title: action.title, amount, gate });
    }
    if (approved === 0) continue;
    if (isReadable) effect.approvedAt.push(gate);
    const { approvals: votes = [], by } = evaluation;
    approvals.push({ ids: votes.map(({ id }) => id), actions: approved });
    for (const person of by) approvers.add(person.toLowerCase());
  }
  const onPage = await history.listUiApprovalIds(
    approvals.flatMap(({ ids }) => ids),
  );
  for (const { ids, actions } of approvals)
    if (!ids.some(id => onPage.has(id))) effect.fromList += actions;
  return { ...effect, people: approvers.size };
}

/** The IDs of the actions that people approved at a gate, and that a new rule would have approved for them. */
export async function listCoverableActions(
  history: RuleHistory,
  gate: GateEvaluation,
): Promise<string[]> {
  const { rego, policy, signal, team, author } = history;
  const { input, openedAt } = gate;
  const ids = listDecidedActions(gate)
    .filter(({ isApproved }) => isApproved)
    .map(({ action }) => action.id);
  if (ids.length === 0) return [];
  const text = policy.text || EMPTY_POLICY.text;
  const { value: current } = await reevaluateGates(
    rego,
    { ...policy, text },
    [[gate]],
    { signal, team },
  ).next();
  const rule = {
    name: 'new',
    actions: ids,
    origin: { people: [author], since: openedAt },
  };
  const { autoApprovals } = overruleWithTeamRules({
    input,
    openedAt,
    platform: { ...gate.platform, teamsMayOverrule: team.frame },
    pipelineVerdict: current && { ...current.pipelineVerdict, rules: [rule] },
    usage: new Map(),
    // The daily limits don't decide whether a rule is possible.
    isExempt: () => true,
    allowUnknownRequester: team.allowUnknownRequester,
  });
  return autoApprovals.flatMap(({ index }) => input.actions[index]?.id ?? []);
}

export function createEmptyEffect(): RuleEffect {
  return {
    approved: 0,
    rejected: 0,
    fromList: 0,
    people: 0,
    autoApproved: 0,
    days: 0,
    gates: 0,
    spared: 0,
    sums: [],
    rejections: [],
    approvedAt: [],
    overDailyLimit: 0,
  };
}

function replay(history: ReplaySource, text: string) {
  const { rego, policy, signal, team } = history;
  // The form counts only what people decided, so that gets each day's limit first.
  async function* pages() {
    for await (const page of history.listGates())
      yield [...page].sort((a, b) => Number(a.byPolicy) - Number(b.byPolicy));
  }
  return reevaluateGates(rego, { ...policy, text }, pages(), { signal, team });
}

/** The IDs of the actions that only a daily limit keeps from being auto-approved. */
function listHeldBack({ finalVerdict }: ReevaluatedGate): Set<string> {
  const held = (finalVerdict.actions ?? []).filter(({ reasons }) =>
    reasons.some(({ code }) => code === 'team-limit'),
  );
  return new Set(held.map(({ id }) => id));
}

function findBlocker(
  { evaluation, finalVerdict }: ReevaluatedGate,
  { frame }: TeamRuleContext,
): string | undefined {
  if (evaluation.input.gate.terms.mode === 'Manual')
    return 'The mode Manual always needs approval.';
  return finalVerdict.reasons
    .find(
      ({ code }) =>
        !frame.reasons.includes(code) && !code.startsWith(RULE_REASON_PREFIX),
    )
    ?.message.replace(RULE_MATCHES, 'It would match');
}
