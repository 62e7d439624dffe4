import type { TeamFrame } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { computeFinalVerdict } from '../../../core/domain/gate/computeFinalVerdict';
import {
  computeObjectionKey,
  OBJECTED_REASON,
  OBJECTION_DAYS,
} from '../../../core/domain/gate/objections';
import {
  addAutoApprovals,
  MAX_ACTIONS_PER_DAY,
  type DailyUsage,
} from '../../../core/domain/rules/dailyLimits';
import { addDays, daysBetween } from '../../../core/domain/rules/days';
import {
  isDrawnForSpotCheck,
  listSpotChecks,
  shouldPause,
  SPOT_CHECK_WINDOW,
  type SpotCheck,
} from '../../../core/domain/rules/spotChecks';
import type { RuleOrigin } from '../../../core/domain/rules/teamRule';
import { WorkloadSeals } from '../../../core/domain/workload/seals/WorkloadSeals';
import {
  toGateLink,
  type GateEvaluation,
} from '../../../core/policy/GateEvaluationStore';
import type { RegoEngine } from '../../../core/policy/RegoEngine';
import { TEST_SEALER } from '../../../testUtils';
import { EMPTY_POLICY, upsertTeamRule } from '../domain/editRules';
import { suggestRule } from '../proposeRule';
import { reevaluateGates, type ReevaluatedGate } from '../reevaluateGates';
import { loadDecisions, MAX_GATES } from '../ruleHistory';
import { LOOKBACK_DAYS } from '../ruleOffers';
import { aHistory, aPastGate } from './pastGates';
import type { HistoryGate } from './simulateHistory';

/** What happened after the first 90 days. */
export interface PlayResult {
  gates: number;
  /** Gates that no person saw. */
  spared: number;
  spotChecks: number;
  /** Actions that ran because of a rule. */
  passed: number;
  /** How many of them people would have rejected. */
  wrongly: number;
  /** How many the rates in the forms let people expect. */
  expected: number;
  /** All actions that people would have rejected, whether they ran or not. */
  unwanted: number;
  rules: number;
  paused: number;
}

const DAYS_BETWEEN_VISITS = 7;

const getDay = (gate?: GateEvaluation) => gate?.at.slice(0, 10) ?? '';

function toEvaluation(gate: HistoryGate, name: string): GateEvaluation {
  const actions = gate.actions.map((action, index) => ({
    destructive: false,
    ...action,
    id: `${index}`,
  }));
  return aPastGate({
    name,
    by: gate.by,
    at: new Date(gate.at).toISOString(),
    actions: actions.map(({ objected: _objected, ...action }) => action),
    isRejected: gate.outcome === 'rejected',
    objected: actions.filter(({ objected }) => objected).map(({ id }) => id),
  });
}

const isRejected = ({ outcome, objected }: GateEvaluation, id: string) =>
  outcome === 'Rejected' || (objected ?? []).includes(id);

class Team {
  readonly result: PlayResult = {
    gates: 0,
    spared: 0,
    spotChecks: 0,
    passed: 0,
    wrongly: 0,
    expected: 0,
    unwanted: 0,
    rules: 0,
    paused: 0,
  };
  readonly #frame: TeamFrame;
  readonly #recorded: GateEvaluation[] = [];
  readonly #origins: Record<string, RuleOrigin> = {};
  readonly #checks = new Map<string, SpotCheck[]>();
  readonly #paused = new Set<string>();
  readonly #usage = new Map<string, DailyUsage>();
  /** By action, the day of the last objection. */
  readonly #objections = new Map<string, string>();
  #policy = EMPTY_POLICY;

  constructor(
    readonly rego: RegoEngine,
    gates: readonly GateEvaluation[],
  ) {
    const currencies = gates.flatMap(({ input }) =>
      input.actions.flatMap(({ amount }) => amount?.currency ?? []),
    );
    this.#frame = {
      reasons: ['confidence-low'],
      amountPerDay: Object.fromEntries(currencies.map(code => [code, 1e15])),
      actionsPerDay: MAX_ACTIONS_PER_DAY,
    };
  }

  record(gate: GateEvaluation): void {
    this.#recorded.unshift(gate);
    for (const [index, action] of gate.input.actions.entries()) {
      if (gate.actionVerdicts?.[index] !== 'r') continue;
      const key = computeObjectionKey(action);
      if (isRejected(gate, action.id)) this.#objections.set(key, getDay(gate));
      else this.#objections.delete(key);
    }
  }

  async play(today: string, week: GateEvaluation[]): Promise<void> {
    let history = await this.#getHistory(today);
    const decisions = await loadDecisions(history);
    for (const past of decisions.kinds.values()) {
      const found = await suggestRule(history, decisions, past);
      if ('reason' in found) continue;
      const { name, acceptedRate } = found.rule;
      this.#policy = upsertTeamRule(this.#policy, found.rule);
      this.#origins[name] = { people: [], since: today, acceptedRate };
      this.result.rules = Object.keys(this.#origins).length;
      decisions.autoApproved = found.autoApproved;
      history = await this.#getHistory(today);
    }
    const { policy, signal, team } = history;
    const options = { signal, team };
    for await (const gate of reevaluateGates(
      this.rego,
      policy,
      [week],
      options,
    ))
      this.#decide(gate);
  }

  #getHistory(today: string) {
    const gates = this.#recorded
      .filter(gate => daysBetween(getDay(gate), today) <= LOOKBACK_DAYS)
      .slice(0, MAX_GATES);
    return aHistory(this.rego, gates, {
      today,
      policy: this.#policy,
      frame: this.#frame,
      origins: this.#origins,
    });
  }

  #decide({ evaluation: gate, pipelineVerdict }: ReevaluatedGate): void {
    const { input, openedAt, workflowUid } = gate;
    const day = getDay(gate);
    const usage = this.#usage.get(day) ?? new Map();
    const objected = input.actions.filter(action => {
      const last = this.#objections.get(computeObjectionKey(action));
      return last && daysBetween(last, day) <= OBJECTION_DAYS;
    });
    const rules = (pipelineVerdict.rules ?? []).map(rule => ({
      ...rule,
      origin: rule.origin && this.#origins[rule.name],
    }));
    const evaluate = (isSpotCheck: boolean) =>
      computeFinalVerdict({
        input,
        openedAt,
        usage,
        isSpotCheck,
        paused: this.#paused,
        pipelineVerdict: { ...pipelineVerdict, rules },
        platform: { ...gate.platform, teamsMayOverrule: this.#frame },
        objected: {
          ids: objected.map(({ id }) => id),
          reason: OBJECTED_REASON,
        },
        reviewReasons: [],
        allowUnknownRequester: false,
      });
    const matched = evaluate(false).autoApprovals;
    const scope = { clusterUid: '', namespace: '', workloadUid: workflowUid };
    const isSpotCheck =
      matched.length > 0 &&
      isDrawnForSpotCheck(
        new WorkloadSeals(TEST_SEALER, scope).drawForGate(gate),
      );
    const { finalVerdict, autoApprovals } = evaluate(isSpotCheck);
    const byPolicy = finalVerdict.verdict === 'allow';
    this.result.gates += 1;
    this.result.unwanted += input.actions.filter(({ id }) =>
      isRejected(gate, id),
    ).length;
    this.result.spared += Number(byPolicy);
    this.result.spotChecks += Number(isSpotCheck);
    const checks = listSpotChecks({
      rules,
      actions: input.actions,
      paused: this.#paused,
      autoApprovals: isSpotCheck ? matched : [],
      link: toGateLink(gate),
    });
    for (const check of checks) this.#settle(gate, check);
    if (byPolicy || gate.outcome === 'Approved') {
      this.#usage.set(day, addAutoApprovals(usage, autoApprovals));
      for (const { index, rule } of autoApprovals) {
        this.result.passed += 1;
        this.result.wrongly += Number(isRejected(gate, `${index}`));
        this.result.expected += this.#origins[rule]?.acceptedRate ?? 0;
      }
    }
    const { actionVerdicts } = finalVerdict;
    this.record({ ...gate, byPolicy, actionVerdicts });
  }

  #settle(gate: GateEvaluation, check: SpotCheck): void {
    const { rule, acceptedRate, actionIds } = check;
    const rejected = actionIds.filter(id => isRejected(gate, id)).length;
    const recent = [
      { ...check, rejected },
      ...(this.#checks.get(rule) ?? []),
    ].slice(0, SPOT_CHECK_WINDOW);
    this.#checks.set(rule, recent);
    if (rejected > 0 && shouldPause(recent, acceptedRate))
      this.#paused.add(rule);
    this.result.paused = this.#paused.size;
  }
}

/**
 * Plays one pipeline's gates, oldest first, with the backend's own suggestions, Rego engine, limits and spot checks.
 * After 90 days, and then once a week, somebody accepts every suggested rule. Nobody resumes a paused one.
 */
export async function playHistory(
  rego: RegoEngine,
  history: readonly HistoryGate[],
  name = 'pipeline',
): Promise<PlayResult> {
  const gates = history.map((gate, index) =>
    toEvaluation(gate, `${name}-${index}`),
  );
  const team = new Team(rego, gates);
  let today = addDays(getDay(gates[0]), LOOKBACK_DAYS);
  gates.filter(gate => getDay(gate) < today).forEach(gate => team.record(gate));
  while (today <= getDay(gates.at(-1))) {
    const [first, end] = [today, addDays(today, DAYS_BETWEEN_VISITS)];
    const week = gates.filter(one => getDay(one) >= first && getDay(one) < end);
    if (week.length > 0) await team.play(today, week);
    today = end;
  }
  return team.result;
}
