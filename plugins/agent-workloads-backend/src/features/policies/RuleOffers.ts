import type {
  AskedApproval,
  RuleOffer,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyAction,
  TeamFrame,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { ConflictError } from '@backstage/errors';
import { canonicalJson, computeDigest } from '../../core/domain/digest';
import { getActionVerdict } from '../../core/domain/gate/actionVerdicts';
import { toLimitsView } from '../../core/domain/rules/dailyLimits';
import { toLocalDay, addDays, daysBetween } from '../../core/domain/rules/days';
import { upsertTeamRule } from './domain/editRules';
import {
  inferTeamRule,
  listDistinctApprovers,
  type DecidedAction,
  type InferredRule,
} from './domain/inferTeamRule';
import { findRuleOrigin } from '../../core/domain/rules/origins';
import {
  RULE_LIFETIME_DAYS,
  generateTeamRule,
  type GeneratedRule,
} from './domain/generateTeamRule';
import { readTeamRuleLimits } from './platformPolicy';
import type { AuthorizedPolicies, PolicyOptions } from './AuthorizedPolicies';
import { getPolicyFileNames } from '../../core/policy/findPolicy';
import type { GateEvaluation } from '../../core/policy/GateEvaluationStore';
import { reevaluateGates } from './reevaluateGates';
import {
  toPipelineKey,
  authorizePipelineRead,
  type PolicyCallOptions,
  type PipelineRef,
  type PipelineAccess,
} from './authorizePipelineRead';
import type { GateId } from '../../core/storage/ActionStore';
import { addRule, type NewRule } from './addRule';
import { listDecidedActions, getActionShapeKey } from './listDecidedActions';
import type { RuleRequests } from './RuleRequests';

interface Options extends PolicyOptions {
  policies: Pick<AuthorizedPolicies, 'read' | 'write' | 'loadTeamRuleContext'>;
  ruleRequests: Pick<RuleRequests, 'submit'>;
}

/** A search for a rule, at the gate that somebody approved. */
interface OfferSearch extends PolicyCallOptions, PipelineAccess {
  ref: PipelineRef;
  gate: GateEvaluation;
  frame: TeamFrame;
  today: string;
}

interface PreparedOffer {
  offer: RuleOffer;
  rule: NewRule;
}

/** How far back the search for a rule looks. */
export const LOOKBACK_DAYS = 90;
const MAX_GATES = 2_000;
const MAX_ACTIONS = 10_000;
/** How many kinds of action at the gate are considered. */
const MAX_ACTION_KINDS = 4;
/** How many gates a rule links to as its origin. */
const MAX_ORIGIN_LINKS = 25;

/** Offers an approver a team rule that is consistent with past decisions. */
export class RuleOffers {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async getOffer(
    ref: PipelineRef,
    gateId: GateId,
    options: PolicyCallOptions,
  ): Promise<{ isKnown: boolean; offer?: RuleOffer }> {
    const { isKnown, prepared } = await this.#prepareOffer(
      ref,
      gateId,
      options,
    );
    return { isKnown, offer: prepared?.offer };
  }

  async accept(
    ref: PipelineRef,
    { id, ...gateId }: GateId & { id: string },
    options: PolicyCallOptions,
  ): Promise<{ request?: AskedApproval }> {
    const { policies, ruleRequests } = this.#options;
    const { prepared } = await this.#prepareOffer(ref, gateId, options);
    if (prepared?.offer.id !== id)
      throw new ConflictError(
        'This rule is no longer suggested, because of newer decisions or a policy change',
      );
    if (!prepared.offer.mayTake)
      return {
        request: await ruleRequests.submit({ ref, ...prepared }, options),
      };
    await addRule(policies, ref, { rule: prepared.rule }, options);
    return {};
  }

  async #prepareOffer(
    ref: PipelineRef,
    gateId: GateId,
    options: PolicyCallOptions,
  ): Promise<{ isKnown: boolean; prepared?: PreparedOffer }> {
    const { callers, gateEvaluations, platform, clock, settings } =
      this.#options;
    const { credentials, signal } = options;
    const access = await authorizePipelineRead(this.#options, ref, credentials);
    const person = await callers.assertPerson(
      credentials,
      'Only users get rule suggestions',
    );
    const gate = await gateEvaluations.get(
      access.store.clusterUid,
      toPipelineKey(ref),
      gateId,
    );
    if (!gate) return { isKnown: false };
    const viewer = person.userEntityRef.toLowerCase();
    if (
      gate.outcome !== 'Approved' ||
      gate.by.every(by => by.toLowerCase() !== viewer)
    )
      return { isKnown: true };
    const { timeZone = 'UTC' } = settings;
    const now = clock.now();
    const frame = await readTeamRuleLimits(platform, ref, {
      now,
      timeZone,
      signal,
    });
    const today = toLocalDay(now, timeZone);
    const prepared =
      frame &&
      (await this.#search({ ...options, ...access, ref, gate, frame, today }));
    return { isKnown: true, prepared };
  }

  async #search(search: OfferSearch): Promise<PreparedOffer | undefined> {
    const { frame, today } = search;
    const saved = await this.#options.policies.read(search.ref, search);
    // Saving a new version would hide a problem with the current policy.
    if (saved.problem || saved.leftOvers?.some(({ isAsked }) => isAsked))
      return undefined;
    const open = await this.#listUncoveredActions(search, saved.text);
    const kinds = new Map(
      open.map(action => [
        `${getActionShapeKey({ action })} ${action.title.split(' ')[0]}`,
        action,
      ]),
    );
    const actions = [...kinds.values()].slice(0, MAX_ACTION_KINDS);
    if (actions.length === 0) return undefined;
    const { past, gates } = await this.#loadPastDecisions(search, actions);
    for (const action of actions) {
      const found = inferTeamRule(action, past);
      if (!found) continue;
      const until = addDays(today, RULE_LIFETIME_DAYS);
      const rule = generateTeamRule(found, { frame, until });
      const { text } = upsertTeamRule(saved, rule);
      const effect = await this.#simulateRule(
        search,
        { ...rule, text },
        { gates, open },
      );
      if (effect)
        return toPreparedOffer(search, found, { ...rule, until }, effect);
    }
    return undefined;
  }

  /** The actions that people had to decide, and that no rule covers yet. */
  async #listUncoveredActions(
    { ref, gate, store, today, signal }: OfferSearch,
    text: string,
  ): Promise<PolicyAction[]> {
    const { rego, policyChanges } = this.#options;
    const { input, actionVerdicts, objected = [] } = gate;
    const policy = { name: getPolicyFileNames(ref.name).text, text };
    const last = await policyChanges.getLatest(
      store.clusterUid,
      toPipelineKey(ref),
    );
    const covered = (await rego.evaluateTeamRules(policy, input, signal))
      .filter(
        ({ name, until = today }) =>
          until >= today && findRuleOrigin(last, text, name),
      )
      .flatMap(({ actions }) => actions);
    return input.actions.filter(
      ({ id }, index) =>
        getActionVerdict(actionVerdicts, index) === 'review' &&
        !covered.includes(id) &&
        !objected.includes(id),
    );
  }

  /** Past decisions on actions of the same shape, and how many recent gates were scanned. */
  async #loadPastDecisions(
    { ref, store, today }: OfferSearch,
    actions: readonly PolicyAction[],
  ): Promise<{ past: DecidedAction[]; gates: number }> {
    const { gateEvaluations } = this.#options;
    const wanted = new Set(
      actions.map(action => getActionShapeKey({ action })),
    );
    const first = addDays(today, -LOOKBACK_DAYS);
    const past: DecidedAction[] = [];
    let gates = 0;
    for await (const page of gateEvaluations.listRecent(
      store.clusterUid,
      toPipelineKey(ref),
      MAX_GATES,
    )) {
      const uiApprovalIds = await gateEvaluations.listUiApprovalIds(page);
      for (const evaluation of page) {
        if (
          toLocalDay(evaluation.at, evaluation.input.now.timeZone) <= first ||
          past.length >= MAX_ACTIONS
        )
          return { past, gates };
        gates += 1;
        past.push(
          ...listDecidedActions(evaluation, uiApprovalIds).filter(decided =>
            wanted.has(getActionShapeKey(decided)),
          ),
        );
      }
    }
    return { past, gates };
  }

  /**
   * Replays past gates with the new rule. Undefined if it would not have helped at this gate, or spared no gate a
   * review.
   */
  async #simulateRule(
    search: OfferSearch,
    { name, text }: Pick<GeneratedRule, 'name' | 'text'>,
    { gates, open }: { gates: number; open: readonly PolicyAction[] },
  ): Promise<RuleImpact | undefined> {
    const { rego, gateEvaluations, policies } = this.#options;
    const { ref, store, gate, signal } = search;
    const team = await policies.loadTeamRuleContext(
      ref,
      { text, changedRule: { name } },
      search,
    );
    const policy = { name: getPolicyFileNames(ref.name).text, text };
    const { value: current } = await reevaluateGates(rego, policy, [[gate]], {
      signal,
      team,
    }).next();
    const helps = current?.autoApprovals.some(
      ({ rule, index }) =>
        rule === name &&
        open.some(action => action === gate.input.actions[index]),
    );
    if (!helps) return undefined;
    const pages = gateEvaluations.listRecent(
      store.clusterUid,
      toPipelineKey(ref),
      gates,
    );
    const effect = { gates: 0, spared: 0, first: search.today };
    for await (const {
      evaluation,
      finalVerdict,
      autoApprovals,
    } of reevaluateGates(rego, policy, pages, { signal, team })) {
      if (evaluation.byPolicy) continue;
      effect.gates += 1;
      effect.first = toLocalDay(evaluation.at, evaluation.input.now.timeZone);
      if (
        finalVerdict.verdict === 'allow' &&
        autoApprovals.some(({ rule }) => rule === name)
      )
        effect.spared += 1;
    }
    return effect.spared > 0 ? effect : undefined;
  }
}

/** The gates that people decided since the first day, and how many of them a rule would have spared. */
interface RuleImpact {
  gates: number;
  spared: number;
  first: string;
}

function toPreparedOffer(
  { ref, editable, today }: OfferSearch,
  { approved, limit, conditions, free }: InferredRule,
  generated: GeneratedRule & { until: string },
  { gates, spared, first }: RuleImpact,
): PreparedOffer {
  const { name, title, kind, limits, until, text, tests } = generated;
  const links = new Map(
    approved.map(({ gate }) => [canonicalJson(gate), gate]),
  );
  return {
    rule: {
      name,
      title,
      text,
      tests,
      gates: [...links.values()].slice(0, MAX_ORIGIN_LINKS),
    },
    offer: {
      id: computeDigest({ conditions, limits, until }),
      ...{ kind, free, gates, spared, until, text, ...toLimitsView(limits) },
      limit: limit && { ...limit, value: String(limit.value) },
      approved: approved.length,
      people: listDistinctApprovers(approved).length,
      days: daysBetween(first, today) + 1,
      mayTake: editable.includes(ref),
    },
  };
}
