import type {
  PolicyVerdict,
  TeamFrame,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  computeFinalVerdict,
  type FinalVerdict,
} from '../../core/domain/gate/computeFinalVerdict';
import {
  addAutoApprovals,
  ALL_AUTO_APPROVALS,
  type DailyUsage,
} from '../../core/domain/rules/dailyLimits';
import { toLocalDay } from '../../core/domain/rules/days';
import { listAutoApprovalLimits } from '../../core/domain/rules/limitAutoApprovals';
import type { RuleOrigins } from '../../core/domain/rules/origins';
import type { PipelineVerdict } from '../../core/domain/rules/overruleWithTeamRules';
import type { AutoApproval, TeamRule } from '../../core/domain/rules/teamRule';
import type { PolicyText } from '../../core/policy/formatRegoErrors';
import type { GateEvaluation } from '../../core/policy/GateEvaluationStore';
import type { RegoEngine } from '../../core/policy/RegoEngine';

/** What team rules need besides their text. */
export interface TeamRuleContext {
  /** The platform's current limits, because past gates can predate them. */
  frame: TeamFrame;
  origins: RuleOrigins;
  allowUnknownRequester: boolean;
}

/** A past gate, evaluated against another version of the pipeline's policy. */
export interface ReevaluatedGate {
  evaluation: GateEvaluation;
  pipelineVerdict: PipelineVerdict;
  finalVerdict: FinalVerdict;
  /** Only those of team rules. */
  autoApprovals: AutoApproval[];
}

/** Actions in one call of the engine. */
const MAX_ACTIONS_PER_BATCH = 500;

/** Before every gate. */
const EPOCH = new Date(0).toISOString();

/** Evaluates past gates as if the pipeline had always had this policy. The platform's verdicts stay as they were. */
export async function* reevaluateGates(
  rego: RegoEngine,
  policy: PolicyText,
  pages:
    | AsyncIterable<readonly GateEvaluation[]>
    | Iterable<readonly GateEvaluation[]>,
  {
    signal,
    team,
    usageByDay = new Map(),
    isCounted = () => true,
  }: {
    signal: AbortSignal;
    team?: TeamRuleContext;
    /** Updated in place, so that several calls can share the daily limits. */
    usageByDay?: Map<string, DailyUsage>;
    /** Whether a gate's auto-approvals use up the daily limits. */
    isCounted?(evaluation: GateEvaluation, verdict: FinalVerdict): boolean;
  },
): AsyncGenerator<ReevaluatedGate, undefined> {
  for await (const page of pages)
    for (const cases of splitIntoBatches(page)) {
      const answers = await rego.decideAll(policy, cases, signal);
      for (const { gate: evaluation, ...answer } of answers) {
        const pipelineVerdict = withBackdatedRules(answer, team?.origins);
        const platform = {
          ...evaluation.platform,
          teamsMayOverrule: team?.frame,
        };
        const isLimited =
          team ||
          listAutoApprovalLimits({ platform, pipelineVerdict }).length > 0;
        const day = isLimited
          ? toLocalDay(evaluation.at, evaluation.input.now.timeZone)
          : '';
        const usage = usageByDay.get(day) ?? new Map();
        const { finalVerdict, autoApprovals } = computeFinalVerdict({
          pipelineVerdict,
          usage,
          input: evaluation.input,
          openedAt: evaluation.openedAt,
          platform,
          reviewReasons: evaluation.forPeople ?? [],
          allowUnknownRequester: team?.allowUnknownRequester ?? false,
        });
        if (isLimited && isCounted(evaluation, finalVerdict))
          usageByDay.set(day, addAutoApprovals(usage, autoApprovals));
        yield {
          evaluation,
          pipelineVerdict,
          finalVerdict,
          autoApprovals: autoApprovals.filter(
            ({ rule }) => rule !== ALL_AUTO_APPROVALS,
          ),
        };
      }
    }
}

/** A policy's verdict with its team rules, as if those had been saved before every gate. */
export function withBackdatedRules(
  { verdict, rules }: { verdict: PolicyVerdict; rules: readonly TeamRule[] },
  origins: RuleOrigins = {},
): PipelineVerdict {
  const backdate = (rule: TeamRule) => {
    const { people, since } = origins[rule.name] ?? {};
    return people && since
      ? { ...rule, origin: { people, since: EPOCH } }
      : rule;
  };
  return { ...verdict, rules: rules.map(backdate) };
}

/** The engine limits the time and the size of an answer, and both depend on the number of actions. */
function splitIntoBatches(
  evaluations: readonly GateEvaluation[],
): GateEvaluation[][] {
  const batches: GateEvaluation[][] = [];
  let capacity = 0;
  for (const evaluation of evaluations) {
    const size = 1 + evaluation.input.actions.length;
    if (capacity < size) {
      batches.push([]);
      capacity = MAX_ACTIONS_PER_BATCH;
    }
    batches.at(-1)?.push(evaluation);
    capacity -= size;
  }
  return batches;
}
