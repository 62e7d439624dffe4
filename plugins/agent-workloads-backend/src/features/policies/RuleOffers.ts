import type {
  AskedApproval,
  RuleOffer,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyAction,
  TeamFrame,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { ConflictError } from '@backstage/errors';
import { canonicalJson, digestOf } from '../../core/domain/digest';
import { verdictAt } from '../../core/domain/gate/actionVerdicts';
import { limitsView } from '../../core/domain/rules/dailyLimits';
import { dayIn, daysAfter, daysBetween } from '../../core/domain/rules/days';
import { withRule } from './domain/editRules';
import {
  findRule,
  peopleOf,
  type Decided,
  type FoundRule,
} from './domain/findRule';
import { originOf } from '../../core/domain/rules/origins';
import { RULE_DAYS, writeRule, type WrittenRule } from './domain/writeRule';
import { frameOf } from './askPlatform';
import type { AuthorizedPolicies, PolicyOptions } from './AuthorizedPolicies';
import { policyKeys } from '../../core/policy/findPolicy';
import type { GateCase } from '../../core/policy/GateCases';
import { judgeAgain } from './judgeAgain';
import {
  keyOf,
  seePipeline,
  type Asked,
  type PipelineRef,
  type SeenPipeline,
} from './seePipeline';
import type { GateId } from '../../core/storage/WorkTable';
import { addRule, type NewRule } from './addRule';
import { decidedActions, fieldsOf } from './decidedActions';
import type { RuleRequests } from './RuleRequests';

interface Options extends PolicyOptions {
  policies: Pick<AuthorizedPolicies, 'read' | 'write' | 'teamFacts'>;
  ruleRequests: Pick<RuleRequests, 'ask'>;
}

/** A search for a rule, at the gate that somebody approved. */
interface Search extends Asked, SeenPipeline {
  ref: PipelineRef;
  gate: GateCase;
  frame: TeamFrame;
  today: string;
}

interface Made {
  offer: RuleOffer;
  rule: NewRule;
}

/** How far the portal looks back. */
export const PAST_DAYS = 90;
const MAX_GATES = 2_000;
const MAX_ACTIONS = 10_000;
/** Of the actions at the gate. */
const MAX_KINDS = 4;
/** That a rule names as its origin. */
const MAX_LINKS = 25;

/** Offers a rule to somebody who approved, if it agrees with what people decided. */
export class RuleOffers {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async offer(
    ref: PipelineRef,
    at: GateId,
    asked: Asked,
  ): Promise<{ isKnown: boolean; offer?: RuleOffer }> {
    const { isKnown, made } = await this.#make(ref, at, asked);
    return { isKnown, offer: made?.offer };
  }

  async take(
    ref: PipelineRef,
    { id, ...at }: GateId & { id: string },
    asked: Asked,
  ): Promise<{ request?: AskedApproval }> {
    const { policies, ruleRequests } = this.#options;
    const { made } = await this.#make(ref, at, asked);
    if (made?.offer.id !== id)
      throw new ConflictError(
        'The portal does not offer this rule any more: people have decided at other gates, or the policy has changed',
      );
    if (!made.offer.mayTake)
      return { request: await ruleRequests.ask({ ref, ...made }, asked) };
    await addRule(policies, ref, { rule: made.rule }, asked);
    return {};
  }

  async #make(
    ref: PipelineRef,
    at: GateId,
    asked: Asked,
  ): Promise<{ isKnown: boolean; made?: Made }> {
    const { callers, cases, platform, clock, settings } = this.#options;
    const { credentials, signal } = asked;
    const seen = await seePipeline(this.#options, ref, credentials);
    const person = await callers.assertPerson(
      credentials,
      'Only people get offers',
    );
    const gate = await cases.get(seen.store.clusterUid, keyOf(ref), at);
    if (!gate) return { isKnown: false };
    const me = person.userEntityRef.toLowerCase();
    if (
      gate.outcome !== 'Approved' ||
      gate.by.every(by => by.toLowerCase() !== me)
    )
      return { isKnown: true };
    const { timeZone = 'UTC' } = settings;
    const now = clock.now();
    const frame = await frameOf(platform, ref, { now, timeZone, signal });
    const today = dayIn(now, timeZone);
    const made =
      frame &&
      (await this.#search({ ...asked, ...seen, ref, gate, frame, today }));
    return { isKnown: true, made };
  }

  async #search(search: Search): Promise<Made | undefined> {
    const { frame, today } = search;
    const saved = await this.#options.policies.read(search.ref, search);
    // A new text would hide that something is wrong with the old one.
    if (saved.problem || saved.leftOvers?.some(({ isAsked }) => isAsked))
      return undefined;
    const open = await this.#openActions(search, saved.text);
    const kinds = new Map(
      open.map(action => [
        `${fieldsOf({ action })} ${action.title.split(' ')[0]}`,
        action,
      ]),
    );
    const actions = [...kinds.values()].slice(0, MAX_KINDS);
    if (actions.length === 0) return undefined;
    const { past, gates } = await this.#past(search, actions);
    for (const action of actions) {
      const found = findRule(action, past);
      if (!found) continue;
      const until = daysAfter(today, RULE_DAYS);
      const rule = writeRule(found, { frame, until });
      const { text } = withRule(saved, rule);
      const effect = await this.#effect(
        search,
        { ...rule, text },
        { gates, open },
      );
      if (effect) return madeOf(search, found, { ...rule, until }, effect);
    }
    return undefined;
  }

  /** The actions that people had to decide, and that no rule covers yet. */
  async #openActions(
    { ref, gate, store, today, signal }: Search,
    text: string,
  ): Promise<PolicyAction[]> {
    const { rego, changes } = this.#options;
    const { input, actionVerdicts, objected = [] } = gate;
    const policy = { name: policyKeys(ref.name).text, text };
    const last = await changes.newest(store.clusterUid, keyOf(ref));
    const covered = (await rego.teamRules(policy, input, signal))
      .filter(
        ({ name, until = today }) =>
          until >= today && originOf(last, text, name),
      )
      .flatMap(({ actions }) => actions);
    return input.actions.filter(
      ({ id }, place) =>
        verdictAt(actionVerdicts, place) === 'review' &&
        !covered.includes(id) &&
        !objected.includes(id),
    );
  }

  /** What people did about actions with the same fields, and at how many of the last gates the portal looked. */
  async #past(
    { ref, store, today }: Search,
    actions: readonly PolicyAction[],
  ): Promise<{ past: Decided[]; gates: number }> {
    const { cases } = this.#options;
    const wanted = new Set(actions.map(action => fieldsOf({ action })));
    const first = daysAfter(today, -PAST_DAYS);
    const past: Decided[] = [];
    let gates = 0;
    for await (const page of cases.newest(
      store.clusterUid,
      keyOf(ref),
      MAX_GATES,
    )) {
      const onPage = await cases.onPage(page);
      for (const one of page) {
        if (
          dayIn(one.at, one.input.now.timeZone) <= first ||
          past.length >= MAX_ACTIONS
        )
          return { past, gates };
        gates += 1;
        past.push(
          ...decidedActions(one, onPage).filter(each =>
            wanted.has(fieldsOf(each)),
          ),
        );
      }
    }
    return { past, gates };
  }

  /** What the new text would have done. Undefined if it would not have helped at this gate, or spared none. */
  async #effect(
    search: Search,
    { name, text }: Pick<WrittenRule, 'name' | 'text'>,
    { gates, open }: { gates: number; open: readonly PolicyAction[] },
  ): Promise<Effect | undefined> {
    const { rego, cases, policies } = this.#options;
    const { ref, store, gate, signal } = search;
    const team = await policies.teamFacts(
      ref,
      { text, only: { name } },
      search,
    );
    const policy = { name: policyKeys(ref.name).text, text };
    const { value: here } = await judgeAgain(rego, policy, [[gate]], {
      signal,
      team,
    }).next();
    const helps = here?.passes.some(
      ({ rule, place }) =>
        rule === name &&
        open.some(action => action === gate.input.actions[place]),
    );
    if (!helps) return undefined;
    const pages = cases.newest(store.clusterUid, keyOf(ref), gates);
    const effect = { gates: 0, spared: 0, first: search.today };
    for await (const { one, joined, passes } of judgeAgain(
      rego,
      policy,
      pages,
      { signal, team },
    )) {
      if (one.byPolicy) continue;
      effect.gates += 1;
      effect.first = dayIn(one.at, one.input.now.timeZone);
      if (
        joined.verdict === 'allow' &&
        passes.some(({ rule }) => rule === name)
      )
        effect.spared += 1;
    }
    return effect.spared > 0 ? effect : undefined;
  }
}

/** The gates that people decided since the first day, and how many of them a rule would have spared. */
interface Effect {
  gates: number;
  spared: number;
  first: string;
}

function madeOf(
  { ref, editable, today }: Search,
  { approved, limit, conditions, free }: FoundRule,
  written: WrittenRule & { until: string },
  { gates, spared, first }: Effect,
): Made {
  const { name, title, kind, limits, until, text, tests } = written;
  const links = new Map(
    approved.map(({ gate }) => [canonicalJson(gate), gate]),
  );
  return {
    rule: {
      name,
      title,
      text,
      tests,
      gates: [...links.values()].slice(0, MAX_LINKS),
    },
    offer: {
      id: digestOf({ conditions, limits, until }),
      ...{ kind, free, gates, spared, until, text, ...limitsView(limits) },
      limit: limit && { ...limit, value: String(limit.value) },
      approved: approved.length,
      people: peopleOf(approved).length,
      days: daysBetween(first, today) + 1,
      mayTake: editable.includes(ref),
    },
  };
}
