import {
  agentWorkloadReadPermission,
  type PipelineRules,
  type TeamRule as TeamRuleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyReason,
  TeamFrame,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { ConflictError } from '@backstage/errors';
import { reasonsIn } from '../../core/domain/gate/actionVerdicts';
import {
  ALL_RULES,
  inFrame,
  limitsView,
  NOTHING,
} from '../../core/domain/rules/dailyLimits';
import { dayIn, daysAfter } from '../../core/domain/rules/days';
import { withLastDay, withoutRule } from './domain/editRules';
import { originOf } from '../../core/domain/rules/origins';
import { regoRules } from '../../core/domain/rules/regoRules';
import { rulesInWords } from './domain/rulesInWords';
import { splitByUsage } from './domain/ruleUsage';
import type { TeamRule } from '../../core/domain/rules/teamRule';
import { RULE_DAYS } from './domain/writeRule';
import { messageOf } from '../../core/domain/text';
import type { Allowed } from '../../core/api/permissions/WorkloadPermissions';
import { frameOf, platformRules } from './askPlatform';
import type { AuthorizedPolicies, PolicyOptions } from './AuthorizedPolicies';
import { readPolicy } from '../../core/policy/findPolicy';
import type { GateCase } from '../../core/policy/GateCases';
import { judgeAgain } from './judgeAgain';
import type { PolicyText } from '../../core/policy/RegoEngine';
import {
  keyOf,
  seePipeline,
  type Asked,
  type PipelineRef,
  type SeenPipeline,
} from './seePipeline';

interface Options extends PolicyOptions {
  policies: Pick<AuthorizedPolicies, 'read' | 'write'>;
}

/** Gates whose reasons stand for rules without a title. */
const LAST_GATES = 50;

/** Shows the rules of a pipeline in words. Renews and removes team rules. */
export class AuthorizedRules {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async read(ref: PipelineRef, asked: Asked): Promise<PipelineRules> {
    const { platform, callers, clock, settings, passes } = this.#options;
    const { credentials, signal } = asked;
    const seen = await seePipeline(this.#options, ref, credentials);
    const { person, readable } = await callers.resolve(credentials, {
      readable: agentWorkloadReadPermission,
    });
    const problems = new Set<string>();
    const note = (error: unknown) => void problems.add(messageOf(error));
    const { timeZone = 'UTC' } = settings;
    const now = clock.now();
    const [ofPlatform, frame, { found }, gates] = await Promise.all([
      platformRules(platform).catch(note),
      frameOf(platform, ref, { now, timeZone, signal }).catch(note),
      readPolicy(seen.store, keyOf(ref)),
      this.#lastGates(ref, seen, readable),
    ]);
    if (found && 'problem' in found) problems.add(found.problem);
    const policy = found && 'text' in found ? found : undefined;
    const own = splitByUsage(policy?.text ?? '').used;
    const written = ofPlatform?.rules ?? [];
    const viewer = person?.userEntityRef.toLowerCase();
    const teamRules =
      policy &&
      (await this.#teamRules(ref, seen, {
        policy,
        frame,
        viewer,
        signal,
      }).catch(note));
    const ownReasons =
      teamRules && (await this.#ownReasons(policy, gates, signal).catch(note));
    const today = dayIn(now, timeZone);
    const id = { clusterUid: seen.store.clusterUid, ...keyOf(ref) };
    const spent = await passes.spentBetween(id, [today, today]);
    return {
      mayEdit: seen.editable.includes(ref),
      server: ofPlatform?.server,
      problems: [
        ...problems,
        ...written.flatMap(one =>
          one.problem ? `The platform's policy: ${one.problem}` : [],
        ),
        ...own.flatMap(one =>
          one.problem ? `${policy?.name}: ${one.problem}` : [],
        ),
      ],
      rules: [
        ...rulesInWords({
          source: 'platform',
          written,
          reasons: gates.flatMap(platformReasons),
          frame,
        }),
        ...rulesInWords({
          source: 'pipeline',
          written: own,
          reasons: ownReasons ?? [],
        }),
      ],
      frame: frame && {
        ...limitsView(frame),
        today: spent.get(ALL_RULES) ?? NOTHING,
      },
      teamRules: teamRules ?? [],
    };
  }

  async change(
    ref: PipelineRef,
    { rule, change }: { rule: string; change: 'renew' | 'remove' },
    asked: Asked,
  ): Promise<PipelineRules> {
    const { policies } = this.#options;
    const saved = await policies.read(ref, asked);
    const { teamRules } = await this.read(ref, asked);
    const { state, until = '' } =
      teamRules.find(({ name }) => name === rule) ?? {};
    if (!state)
      throw new ConflictError(
        `The policy has no rule ${rule}. Reload the page`,
      );
    const lastDay = daysAfter(this.#today(), RULE_DAYS);
    if (change === 'renew' && until > lastDay)
      throw new ConflictError(
        `The rule ${rule} counts until ${until}, which is more than ${RULE_DAYS} days from now. The portal has changed nothing`,
      );
    const draft =
      change === 'remove'
        ? withoutRule(saved, rule)
        : withLastDay(saved, rule, lastDay);
    const isWritten = regoRules(saved.text).some(one => one.teamRule === rule);
    if (
      !draft ||
      !isWritten ||
      (change === 'renew' && state === 'unknownAuthor')
    )
      throw new ConflictError(
        `The portal can't ${change} ${rule} by itself. Change the text of the policy, and save it`,
      );
    await policies.write(ref, { ...draft, version: saved.version }, asked, {
      only: { name: rule },
    });
    return this.read(ref, asked);
  }

  #today(): string {
    const { clock, settings } = this.#options;
    return dayIn(clock.now(), settings.timeZone ?? 'UTC');
  }

  /** A reason can quote a run, so only those gates count that the caller may read. */
  async #lastGates(
    ref: PipelineRef,
    { store }: SeenPipeline,
    readable: Allowed,
  ): Promise<GateCase[]> {
    const { cases } = this.#options;
    const pages = cases.newest(store.clusterUid, keyOf(ref), LAST_GATES);
    const { value: last = [] }: { value?: GateCase[] } = await pages.next();
    return last.filter(({ input: { workload, requester } }) =>
      readable.includes({ ...workload, cluster: ref.cluster, requester }),
    );
  }

  /** With today's text, because an older one can have had other limits. */
  async #ownReasons(
    policy: PolicyText,
    gates: readonly GateCase[],
    signal: AbortSignal,
  ): Promise<PolicyReason[]> {
    const again = judgeAgain(this.#options.rego, policy, [gates], { signal });
    const reasons: PolicyReason[] = [];
    for await (const { own } of again) reasons.push(...reasonsIn(own));
    return reasons;
  }

  async #teamRules(
    ref: PipelineRef,
    { store, editable }: SeenPipeline,
    facts: {
      policy: PolicyText;
      frame?: TeamFrame;
      viewer?: string;
      signal: AbortSignal;
    },
  ): Promise<TeamRuleView[]> {
    const { rego, changes, passes } = this.#options;
    const { policy, frame, viewer = '', signal } = facts;
    await rego.check(policy, signal);
    const rules = await rego.teamRules(policy, {}, signal);
    const last = await changes.newest(store.clusterUid, keyOf(ref));
    const id = { clusterUid: store.clusterUid, ...keyOf(ref) };
    const today = this.#today();
    const days: [string, string] = [daysAfter(today, -6), today];
    const week = await passes.spentBetween(id, days);
    return Promise.all(
      rules.map(async rule => {
        const { name, title, until } = rule;
        const origin = originOf(last, policy.text, name);
        const { people = [], gates = [], since } = origin ?? {};
        const maySee = editable.includes(ref) || people.includes(viewer);
        return {
          ...{ name, title, until, since, people: [...people] },
          ...limitsView(inFrame(rule, frame)),
          state: stateOf({ ...rule, origin }, frame, today),
          week: week.get(name) ?? NOTHING,
          examples: maySee ? await passes.examples(id, days, name) : [],
          gates: maySee ? [...gates] : [],
        };
      }),
    );
  }
}

function stateOf(
  { origin, until }: TeamRule,
  frame: TeamFrame | undefined,
  today: string,
): TeamRuleView['state'] {
  if (!frame) return 'noFrame';
  if (!origin) return 'unknownAuthor';
  return until !== undefined && until < today ? 'ended' : 'counts';
}

/** The verdict of a case also has the portal's own reasons, and old rows don't say which. */
function platformReasons({ platform, forPeople }: GateCase): PolicyReason[] {
  return reasonsIn(platform).filter(({ code }) =>
    forPeople?.every(reason => reason.code !== code),
  );
}
