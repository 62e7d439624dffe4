import type { PolicyTrial } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyReason,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { listVerdictReasons } from '../../core/domain/rules/actionVerdicts';
import type { DailyUsage } from '../../core/domain/rules/dailyLimits';
import type { RegoRule } from '../../core/domain/rules/parseRegoRules';
import { RULE_REASON_PREFIX } from '../../core/domain/rules/teamRule';
import type { PolicyText } from '../../core/policy/formatRegoErrors';
import {
  toGateLink,
  type GateEvaluation,
} from '../../core/policy/GateEvaluationStore';
import type { RegoEngine } from '../../core/policy/RegoEngine';
import { splitRulesByUsage } from './domain/ruleUsage';
import {
  reevaluateGates,
  type ReevaluatedGate,
  type TeamRuleContext,
} from './reevaluateGates';

type Verdict = PolicyVerdict['verdict'];
type ReplayReport = Required<NonNullable<PolicyTrial['past']>>;
type WaitingSummary = ReplayReport['waiting'][number];
type WaitingCause = Pick<WaitingSummary, 'source' | 'code' | 'message'>;

/** People look at a few examples. */
const MAX_CHANGED_GATES = 20;
const MAX_WAITING_CAUSES = 12;
const MAX_EXAMPLES = 3;

const MANUAL_MODE_CAUSE: WaitingCause = {
  source: 'portal',
  code: 'manual',
  message: 'This gate always needs approval.',
};

/** Reports what another version of the pipeline's policy would have done at past gates. */
export async function replayPolicy(
  rego: RegoEngine,
  policy: PolicyText,
  pages: AsyncIterable<readonly GateEvaluation[]>,
  signal: AbortSignal,
  {
    team,
    platform = [],
    onErrors,
  }: {
    team?: TeamRuleContext;
    platform?: RegoRule[];
    onErrors?(errors: PolicyReason[]): void;
  } = {},
): Promise<ReplayReport> {
  const none = () => ({ Approved: 0, Rejected: 0, TimedOut: 0 });
  const total: ReplayReport = {
    gates: 0,
    automatic: 0,
    verdicts: { allow: none(), review: none(), deny: none() },
    changed: [],
    waiting: [],
  };
  const { used } = splitRulesByUsage(policy.text);
  const written = { platform, pipeline: used, portal: [] };
  const waiting = new Map<string, WaitingSummary>();
  for await (const result of replayGates(rego, policy, pages, {
    signal,
    team,
  })) {
    const { evaluation, finalVerdict, pipelineVerdict } = result;
    if (evaluation.outcome === 'Bypassed') continue;
    if (pipelineVerdict.errors) onErrors?.(pipelineVerdict.errors);
    // In Manual mode, a policy only ends the runs that leave their target unchanged.
    const isManual =
      evaluation.input.gate.terms.mode === 'Manual' && !evaluation.byPolicy;
    const { verdict, reasons } =
      isManual && finalVerdict.verdict === 'allow'
        ? { verdict: 'review' as const, reasons: [] }
        : finalVerdict;
    total.gates += 1;
    if (evaluation.byPolicy && evaluation.outcome === 'Approved')
      total.automatic += 1;
    total.verdicts[verdict][evaluation.outcome] += 1;
    if (
      hasDifferentOutcome(evaluation, verdict) &&
      total.changed.length < MAX_CHANGED_GATES
    )
      total.changed.push({
        ...toGateLink(evaluation),
        outcome: evaluation.outcome,
        verdict,
        reasons: reasons.map(({ message }) => message),
      });
    if (verdict !== 'review') continue;
    for (const cause of isManual
      ? [MANUAL_MODE_CAUSE]
      : listWaitingCauses(result)) {
      const { source, code, message } = cause;
      const rules: RegoRule[] = written[source];
      const title = rules.find(
        rule => rule.title && rule.codes.includes(code),
      )?.title;
      const key = `${source} ${code}`;
      const { count = 0, gates = [], ...first } = waiting.get(key) ?? {};
      waiting.set(key, {
        ...cause,
        message: title ?? message,
        ...first,
        count: count + 1,
        gates: [...gates, toGateLink(evaluation)].slice(0, MAX_EXAMPLES),
      });
    }
  }
  total.waiting = [...waiting.values()]
    .sort((a, b) => b.count - a.count)
    .slice(0, MAX_WAITING_CAUSES);
  return total;
}

/** Pages and results have the newest gate first, but within a page, the daily limits go to the oldest, as they did. */
async function* replayGates(
  rego: RegoEngine,
  policy: PolicyText,
  pages: AsyncIterable<readonly GateEvaluation[]>,
  options: { signal: AbortSignal; team?: TeamRuleContext },
): AsyncGenerator<ReevaluatedGate> {
  const usageByDay = new Map<string, DailyUsage>();
  for await (const page of pages) {
    const oldestFirst = reevaluateGates(rego, policy, [[...page].reverse()], {
      ...options,
      usageByDay,
      isCounted: ({ outcome }, { verdict }) =>
        verdict === 'allow' || (verdict === 'review' && outcome === 'Approved'),
    });
    const results: ReevaluatedGate[] = [];
    for await (const result of oldestFirst) results.unshift(result);
    yield* results;
  }
}

/** Why a gate waits. An action that a policy denies needs review too. */
function listWaitingCauses({
  evaluation,
  pipelineVerdict,
  finalVerdict,
}: ReevaluatedGate): WaitingCause[] {
  const listObjections = (verdict: PolicyVerdict) =>
    listVerdictReasons({
      reasons: verdict.verdict === 'allow' ? [] : verdict.reasons,
      actions: verdict.actions?.filter(action => action.verdict !== 'allow'),
    });
  const has = (reasons: readonly PolicyReason[], { code }: PolicyReason) =>
    reasons.some(reason => reason.code === code);
  const { forPeople = [] } = evaluation;
  const [pipelineReasons, platformReasons] = [
    listObjections(pipelineVerdict),
    listObjections(evaluation.platform),
  ];
  const getSource = (reason: PolicyReason): WaitingCause['source'] => {
    if (has(pipelineReasons, reason)) return 'pipeline';
    const isPlatformReason =
      has(platformReasons, reason) && !has(forPeople, reason);
    return isPlatformReason ? 'platform' : 'portal';
  };
  const reasons = listVerdictReasons({
    reasons: [...listObjections(finalVerdict), ...forPeople],
  }).filter(({ code }) => !code.startsWith(RULE_REASON_PREFIX));
  const causes = reasons.map(reason => {
    const { code, message } = reason;
    return { source: getSource(reason), code, message };
  });
  const message = 'The policy requires approval, without giving a reason.';
  const isOwn = [pipelineVerdict, ...(pipelineVerdict.actions ?? [])].some(
    decision => decision.verdict !== 'allow',
  );
  return causes.length > 0
    ? causes
    : [{ source: isOwn ? 'pipeline' : 'platform', code: '', message }];
}

/** True if the policy would decide instead of people or the other way round, or if it would decide something else. */
function hasDifferentOutcome(
  { outcome, byPolicy }: GateEvaluation,
  verdict: Verdict,
) {
  const policyDecides = verdict !== 'review';
  if (policyDecides !== byPolicy) return true;
  // People would decide as they did.
  if (!policyDecides) return false;
  return (verdict === 'allow') !== (outcome === 'Approved');
}
