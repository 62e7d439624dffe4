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
import {
  addDays,
  ALL_AUTO_APPROVALS,
  ALL_RULES,
  clampToPlatformLimits,
  EMPTY_TOTALS,
  findRuleOrigin,
  getClusterOrThrow,
  getErrorMessage,
  listVerdictReasons,
  needsReview,
  parseRegoRules,
  readPolicy,
  summarizeSpotChecks,
  toLimitsView,
  toLocalDay,
  type AllowedWorkloads,
  type GateEvaluation,
  type PolicyText,
  type SpotCheck,
  type TeamRule,
} from '../../core';
import { setRuleExpiry, removeTeamRule } from './domain/editRules';
import { describePolicyRules } from './domain/describePolicyRules';
import { splitRulesByUsage } from './domain/ruleUsage';
import { RULE_LIFETIME_DAYS } from './domain/generateTeamRule';
import { buildEmptyGateInput, listPlatformRules } from './platformPolicy';
import type { AuthorizedPolicies, PolicyOptions } from './AuthorizedPolicies';
import { checkSavedRules, type SavedRuleCheckOptions } from './checkSavedRules';
import { reevaluateGates } from './reevaluateGates';
import {
  authorizePipelineRead,
  toPipelineKey,
  type PipelineAccess,
  type PipelineRef,
  type PolicyCallOptions,
} from './authorizePipelineRead';

interface Options extends PolicyOptions, Pick<SavedRuleCheckOptions, 'db'> {
  policies: Pick<AuthorizedPolicies, 'read' | 'write'>;
}

/** How many recent gates supply the reasons that describe untitled rules. */
const MAX_RECENT_GATES = 50;

/** Describes the rules of a pipeline, and changes its team rules. */
export class AuthorizedRules {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async read(
    ref: PipelineRef,
    options: PolicyCallOptions,
  ): Promise<PipelineRules> {
    const { platform, callers, clock, settings, autoApprovalStore } =
      this.#options;
    const { credentials, signal } = options;
    const access = await authorizePipelineRead(this.#options, ref, credentials);
    const { person, readable } = await callers.resolve(credentials, {
      readable: agentWorkloadReadPermission,
    });
    const problems = new Set<string>();
    const addProblem = (error: unknown) =>
      void problems.add(getErrorMessage(error));
    const { timeZone = 'UTC' } = settings;
    const now = clock.now();
    const emptyGate = buildEmptyGateInput(ref, { now, timeZone });
    const [platformPolicy, platformVerdict, { found }, gates] =
      await Promise.all([
        listPlatformRules(platform).catch(addProblem),
        platform.evaluate(emptyGate, { signal }).catch(addProblem),
        readPolicy(access.store, toPipelineKey(ref)),
        this.#listRecentEvaluations(ref, access, readable),
      ]);
    if (found && 'problem' in found) problems.add(found.problem);
    const policy = found && 'text' in found ? found : undefined;
    const frame = platformVerdict?.teamsMayOverrule;
    // A policy may have no decision for a gate without actions. Its errors are reported with its rules.
    const pipelineVerdict =
      policy &&
      (await this.#options.rego
        .decide(policy, emptyGate, signal)
        .catch(() => {}));
    const pipelineRules = splitRulesByUsage(policy?.text ?? '').used;
    const platformRules = platformPolicy?.rules ?? [];
    const viewer = person?.userEntityRef.toLowerCase();
    const id = { clusterUid: access.store.clusterUid, ...toPipelineKey(ref) };
    if (policy)
      await checkSavedRules(this.#options, id, signal).catch(addProblem);
    const teamRules =
      policy &&
      (await this.#listTeamRules(ref, access, {
        policy,
        frame,
        viewer,
        signal,
      }).catch(addProblem));
    const ownReasons =
      teamRules &&
      (await this.#collectPipelineReasons(policy, gates, signal).catch(
        addProblem,
      ));
    const today = toLocalDay(now, timeZone);
    const spent = await autoApprovalStore.getSpentBetween(
      { ...id, countsAll: true },
      [today, today],
    );
    return {
      mayEdit: access.editable.includes(ref),
      server: platformPolicy?.server,
      problems: [
        ...problems,
        ...platformRules.flatMap(rule =>
          rule.problem ? `The platform's policy: ${rule.problem}` : [],
        ),
        ...pipelineRules.flatMap(rule =>
          rule.problem ? `${policy?.name}: ${rule.problem}` : [],
        ),
      ],
      rules: [
        ...describePolicyRules({
          source: 'platform',
          parsedRules: platformRules,
          reasons: gates.flatMap(listPlatformReasons),
          frame,
        }),
        ...describePolicyRules({
          source: 'pipeline',
          parsedRules: pipelineRules,
          reasons: ownReasons ?? [],
        }),
      ],
      frame: frame && {
        ...toLimitsView(frame),
        today: spent.get(ALL_RULES) ?? EMPTY_TOTALS,
      },
      teamRules: teamRules ?? [],
      autoApprovals: {
        today: spent.get(ALL_AUTO_APPROVALS) ?? EMPTY_TOTALS,
        limits: [pipelineVerdict, platformVerdict]
          .flatMap(verdict => verdict?.autoApprovalLimits ?? [])
          .map(toLimitsView),
      },
    };
  }

  async change(
    ref: PipelineRef,
    {
      rule,
      change,
    }: { rule: string; change: 'renew' | 'remove' | 'resume' | 'keep' },
    options: PolicyCallOptions,
  ): Promise<PipelineRules> {
    const { policies, autoApprovalStore, clusters } = this.#options;
    const saved = await policies.read(ref, options);
    const { teamRules } = await this.read(ref, options);
    const { state, until = '' } =
      teamRules.find(({ name }) => name === rule) ?? {};
    if (!state)
      throw new ConflictError(
        `The policy has no rule ${rule}. Reload the page`,
      );
    const lastDay = addDays(this.#today(), RULE_LIFETIME_DAYS);
    if (change === 'renew' && until > lastDay)
      throw new ConflictError(
        `The rule ${rule} counts until ${until}, which is more than ${RULE_LIFETIME_DAYS} days from now. Nothing was changed`,
      );
    if (change === 'resume' && state !== 'paused')
      throw new ConflictError(`The rule ${rule} isn't paused. Reload the page`);
    // Saving the same text makes the caller responsible for the rule.
    const draft = {
      remove: removeTeamRule(saved, rule),
      renew: setRuleExpiry(saved, rule, lastDay),
      resume: saved,
      keep: saved,
    }[change];
    const isInPolicyText = parseRegoRules(saved.text).some(
      parsed => parsed.teamRule === rule,
    );
    if (
      !draft ||
      (!isInPolicyText && draft !== saved) ||
      (change !== 'remove' && state === 'unknownAuthor')
    )
      throw new ConflictError(
        `Can't ${change} ${rule} automatically. Edit the policy and save it`,
      );
    await policies.write(ref, { ...draft, version: saved.version }, options, {
      changedRule: { name: rule },
    });
    const { clusterUid } = getClusterOrThrow(clusters, ref.cluster);
    const id = { clusterUid, ...toPipelineKey(ref) };
    if (change === 'resume' || change === 'remove')
      await autoApprovalStore.spotChecks.reset(id, rule);
    return this.read(ref, options);
  }

  #today(): string {
    const { clock, settings } = this.#options;
    return toLocalDay(clock.now(), settings.timeZone ?? 'UTC');
  }

  /** A reason can quote a run, so this returns only gates that the caller may read. */
  async #listRecentEvaluations(
    ref: PipelineRef,
    { store }: PipelineAccess,
    readable: AllowedWorkloads,
  ): Promise<GateEvaluation[]> {
    const { gateEvaluations } = this.#options;
    const pages = gateEvaluations.listRecent(
      store.clusterUid,
      toPipelineKey(ref),
      MAX_RECENT_GATES,
    );
    const { value: evaluations = [] }: { value?: GateEvaluation[] } =
      await pages.next();
    return evaluations.filter(({ input: { workload, requester } }) =>
      readable.includes({ ...workload, cluster: ref.cluster, requester }),
    );
  }

  /** Re-evaluates with the current policy, because an older version may have had other limits. */
  async #collectPipelineReasons(
    policy: PolicyText,
    gates: readonly GateEvaluation[],
    signal: AbortSignal,
  ): Promise<PolicyReason[]> {
    const results = reevaluateGates(this.#options.rego, policy, [gates], {
      signal,
    });
    const reasons: PolicyReason[] = [];
    for await (const { pipelineVerdict } of results)
      reasons.push(...listVerdictReasons(pipelineVerdict));
    return reasons;
  }

  async #listTeamRules(
    ref: PipelineRef,
    { store, editable }: PipelineAccess,
    facts: {
      policy: PolicyText;
      frame?: TeamFrame;
      viewer?: string;
      signal: AbortSignal;
    },
  ): Promise<TeamRuleView[]> {
    const { rego, policyChanges, autoApprovalStore } = this.#options;
    const { policy, frame, viewer = '', signal } = facts;
    await rego.check(policy, signal);
    const rules = await rego.evaluateTeamRules(policy, {}, signal);
    const last = await policyChanges.getLatest(
      store.clusterUid,
      toPipelineKey(ref),
    );
    const id = { clusterUid: store.clusterUid, ...toPipelineKey(ref) };
    const today = this.#today();
    const days: [string, string] = [addDays(today, -6), today];
    const weeklyUsage = await autoApprovalStore.getSpentBetween(id, days);
    const { spotChecks } = autoApprovalStore;
    const paused = await spotChecks.listPaused(id);
    return Promise.all(
      rules.map(async rule => {
        const { name, title, until } = rule;
        const origin = findRuleOrigin(last, policy.text, name);
        const { people = [], gates = [], since, acceptedRate } = origin ?? {};
        const state = getTeamRuleState({ ...rule, origin }, frame, today);
        const maySee = editable.includes(ref) || people.includes(viewer);
        return {
          ...{ name, title, until, since, people: [...people] },
          ...toLimitsView(clampToPlatformLimits(rule, frame)),
          state: state === 'counts' && paused.has(name) ? 'paused' : state,
          ...(needsReview(origin) && { needsReview: true }),
          ...(acceptedRate !== undefined && {
            spotChecks: {
              acceptedRate,
              ...toSpotChecksView(
                await spotChecks.listRecent(id, name),
                maySee,
              ),
            },
          }),
          week: weeklyUsage.get(name) ?? EMPTY_TOTALS,
          examples: maySee
            ? await autoApprovalStore.listExamples(id, days, name)
            : [],
          gates: maySee ? [...gates] : [],
        };
      }),
    );
  }
}

function toSpotChecksView(checks: readonly SpotCheck[], maySee: boolean) {
  const { failed, ...counts } = summarizeSpotChecks(checks);
  const examples = maySee ? failed.map(({ link }) => link) : [];
  return { ...counts, gates: checks.length, examples };
}

function getTeamRuleState(
  { origin, until }: TeamRule,
  frame: TeamFrame | undefined,
  today: string,
): TeamRuleView['state'] {
  if (!frame) return 'noFrame';
  if (!origin) return 'unknownAuthor';
  return until !== undefined && until < today ? 'ended' : 'counts';
}

/** A stored verdict also includes the backend's own reasons, and old rows don't record which those are. */
function listPlatformReasons({
  platform,
  forPeople,
}: GateEvaluation): PolicyReason[] {
  return listVerdictReasons(platform).filter(({ code }) =>
    forPeople?.every(reason => reason.code !== code),
  );
}
