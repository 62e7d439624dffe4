import type { PolicyTrial } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyReason,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { reasonsIn } from '../../core/domain/gate/actionVerdicts';
import type { RegoRule } from '../../core/domain/rules/regoRules';
import { splitByUsage } from './domain/ruleUsage';
import { PASSED_BY } from '../../core/domain/rules/teamRule';
import { linkOf, type GateCase } from '../../core/policy/GateCases';
import { judgeAgain, type JudgedCase, type TeamFacts } from './judgeAgain';
import type { PolicyText, RegoEngine } from '../../core/policy/RegoEngine';

type Verdict = PolicyVerdict['verdict'];
type Replay = Required<NonNullable<PolicyTrial['past']>>;
type Waiting = Replay['waiting'][number];
type Cause = Pick<Waiting, 'source' | 'code' | 'message'>;

/** People look at a few examples. */
const MAX_CHANGED = 20;
const MAX_WAITING = 12;
const MAX_EXAMPLES = 3;

const ONLY_PEOPLE: Cause = {
  source: 'portal',
  code: 'manual',
  message: 'The terms of the gate leave every decision to people.',
};

/** Says what another policy of the pipeline would have done at past gates. */
export async function replay(
  rego: RegoEngine,
  policy: PolicyText,
  pages: AsyncIterable<readonly GateCase[]>,
  signal: AbortSignal,
  { team, platform = [] }: { team?: TeamFacts; platform?: RegoRule[] } = {},
): Promise<Replay> {
  const none = () => ({ Approved: 0, Rejected: 0, TimedOut: 0 });
  const total: Replay = {
    gates: 0,
    automatic: 0,
    verdicts: { allow: none(), review: none(), deny: none() },
    changed: [],
    waiting: [],
  };
  const { used } = splitByUsage(policy.text);
  const written = { platform, pipeline: used, portal: [] };
  const waiting = new Map<string, Waiting>();
  for await (const judged of judgeAgain(rego, policy, pages, {
    signal,
    team,
  })) {
    const { one, joined } = judged;
    const isManual = one.input.gate.terms.mode === 'Manual';
    // Where people decide in any case, a policy approves nothing.
    const { verdict, reasons } =
      isManual && joined.verdict === 'allow'
        ? { verdict: 'review' as const, reasons: [] }
        : joined;
    total.gates += 1;
    if (one.byPolicy && one.outcome === 'Approved') total.automatic += 1;
    total.verdicts[verdict][one.outcome] += 1;
    if (endsDifferently(one, verdict) && total.changed.length < MAX_CHANGED)
      total.changed.push({
        ...linkOf(one),
        outcome: one.outcome,
        verdict,
        reasons: reasons.map(({ message }) => message),
      });
    if (verdict !== 'review') continue;
    for (const cause of isManual ? [ONLY_PEOPLE] : causesOf(judged)) {
      const { source, code, message } = cause;
      const rules: RegoRule[] = written[source];
      const title = rules.find(
        rule => rule.title && rule.codes.includes(code),
      )?.title;
      const key = `${source} ${code}`;
      const { count = 0, gates = [], ...first } = waiting.get(key) ?? {};
      waiting.set(key, {
        ...{ ...cause, message: title ?? message, ...first },
        count: count + 1,
        gates: [...gates, linkOf(one)].slice(0, MAX_EXAMPLES),
      });
    }
  }
  total.waiting = [...waiting.values()]
    .sort((a, b) => b.count - a.count)
    .slice(0, MAX_WAITING);
  return total;
}

/** Why a gate waits. An action that a policy denies needs a look, too. */
function causesOf({ one, own, joined }: JudgedCase): Cause[] {
  const against = (verdict: PolicyVerdict) =>
    reasonsIn({
      reasons: verdict.verdict === 'allow' ? [] : verdict.reasons,
      actions: verdict.actions?.filter(each => each.verdict !== 'allow'),
    });
  const has = (reasons: readonly PolicyReason[], { code }: PolicyReason) =>
    reasons.some(reason => reason.code === code);
  const { forPeople = [] } = one;
  const [ofPipeline, ofPlatform] = [against(own), against(one.platform)];
  const sourceOf = (reason: PolicyReason): Cause['source'] => {
    if (has(ofPipeline, reason)) return 'pipeline';
    const isPlatforms = has(ofPlatform, reason) && !has(forPeople, reason);
    return isPlatforms ? 'platform' : 'portal';
  };
  const reasons = reasonsIn({
    reasons: [...against(joined), ...forPeople],
  }).filter(({ code }) => !code.startsWith(PASSED_BY));
  const causes = reasons.map(reason => {
    const { code, message } = reason;
    return { source: sourceOf(reason), code, message };
  });
  const message = 'The policy leaves it to people, and gives no reason.';
  const isOwn = [own, ...(own.actions ?? [])].some(
    each => each.verdict !== 'allow',
  );
  return causes.length > 0
    ? causes
    : [{ source: isOwn ? 'pipeline' : 'platform', code: '', message }];
}

/** True if the policy would decide instead of people or the other way round, or if it would decide something else. */
function endsDifferently({ outcome, byPolicy }: GateCase, verdict: Verdict) {
  const policyDecides = verdict !== 'review';
  if (policyDecides !== byPolicy) return true;
  // People would decide as they did.
  if (!policyDecides) return false;
  return (verdict === 'allow') !== (outcome === 'Approved');
}
