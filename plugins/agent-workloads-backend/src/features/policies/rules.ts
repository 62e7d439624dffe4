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
import type { AllowedWorkloads } from '../../core/api/permissions/WorkloadPermissions';
import { listVerdictReasons } from '../../core/domain/rules/actionVerdicts';
import {
  TOTAL_KEYS,
  ALL_RULES,
  clampToPlatformLimits,
  EMPTY_TOTALS,
  toLimitsView,
} from '../../core/domain/rules/dailyLimits';
import { addDays, toLocalDay } from '../../core/domain/rules/days';
import { findRuleOrigin, needsReview } from '../../core/domain/rules/origins';
import { parseRegoRules } from '../../core/domain/rules/parseRegoRules';
import {
  summarizeSpotChecks,
  type SpotCheck,
} from '../../core/domain/rules/spotChecks';
import type { TeamRule } from '../../core/domain/rules/teamRule';
import { getErrorMessage } from '../../core/domain/text';
import { getClusterOrThrow } from '../../core/kube/Clusters';
import { readPolicy } from '../../core/policy/findPolicy';
import type { PolicyText } from '../../core/policy/formatRegoErrors';
import type { GateEvaluation } from '../../core/policy/GateEvaluationStore';
import { setRuleExpiry, removeTeamRule } from './domain/editRules';
import { describePolicyRules } from './domain/describePolicyRules';
import { splitRulesByUsage } from './domain/ruleUsage';
import { RULE_LIFETIME_DAYS } from './domain/generateTeamRule';
import { buildEmptyGateInput, listPlatformRules } from './platformPolicy';
import { reevaluateGates } from './reevaluateGates';
import {
  toPipelineKey,
  type PipelineAccess,
  type PipelineRef,
  type PolicyContext,
} from './authorizePipelineRead';
import { getPolicy, writePolicy } from './policies';
import { authorizePolicyRead } from './policyAccess';
import { toGateResource } from '../../core/api/gates/toGateResource';

/** How many recent gates supply the reasons that describe untitled rules. */
const MAX_RECENT_GATES = 50;

export async function getRules(
  context: PolicyContext,
  ref: PipelineRef,
): Promise<PipelineRules> {
  const { policy: platform, callers, clock, settings } = context;
  const { autoApprovals, credentials, signal } = context;
  const key = toPipelineKey(ref);
  const access = await authorizePolicyRead(context, ref);
  const { person, readable } = await callers.resolve(credentials, {
    readable: agentWorkloadReadPermission,
  });
  const problems = new Set<string>();
  const addProblem = (error: unknown) =>
    void problems.add(getErrorMessage(error));
  const { timeZone } = settings;
  const now = clock.now();
  const emptyGate = buildEmptyGateInput(ref, { now, timeZone });
  const [platformPolicy, platformVerdict, { found }, gates] = await Promise.all(
    [
      listPlatformRules(platform).catch(addProblem),
      platform.evaluate(emptyGate, { signal }).catch(addProblem),
      readPolicy(access.store, key),
      listRecentEvaluations(context, ref, access, readable),
    ],
  );
  if (found && 'problem' in found) problems.add(found.problem);
  const policy = found && 'text' in found ? found : undefined;
  const frame = platformVerdict?.teamsMayOverrule;
  // A policy may have no decision for a gate without actions. Its errors are reported with its rules.
  const pipelineVerdict =
    policy &&
    (await context.rego.decide(policy, emptyGate, signal).catch(() => {}));
  const pipelineRules = splitRulesByUsage(policy?.text ?? '').used;
  const platformRules = platformPolicy?.rules ?? [];
  const viewer = person?.userEntityRef.toLowerCase();
  const id = { clusterUid: access.store.clusterUid, ...key };
  const teamRules =
    policy &&
    (await listTeamRules(context, ref, access, { policy, frame, viewer }).catch(
      addProblem,
    ));
  const ownReasons =
    teamRules &&
    (await collectPipelineReasons(context, policy, gates).catch(addProblem));
  const today = toLocalDay(now, timeZone);
  const spent = await autoApprovals.getSpentBetween(
    { ...id, countsAll: true },
    [today, today],
  );
  // The total is shown beside the limits, so it uses the costs of the policy that has them.
  const source =
    platformVerdict?.autoApprovalLimits && !pipelineVerdict?.autoApprovalLimits
      ? 'platform'
      : 'pipeline';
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
      today: spent.get(TOTAL_KEYS[source]) ?? EMPTY_TOTALS,
      withoutAmount: await autoApprovals.countWithoutAmount(id, today, source),
      limits: [pipelineVerdict, platformVerdict]
        .flatMap(verdict => verdict?.autoApprovalLimits ?? [])
        .map(toLimitsView),
    },
  };
}

export async function changeRule(
  context: PolicyContext,
  ref: PipelineRef,
  {
    rule,
    change,
  }: { rule: string; change: 'renew' | 'remove' | 'resume' | 'keep' },
): Promise<PipelineRules> {
  const { autoApprovals, clusters } = context;
  const saved = await getPolicy(context, ref);
  const { teamRules } = await getRules(context, ref);
  const { state, until = '' } =
    teamRules.find(({ name }) => name === rule) ?? {};
  if (!state)
    throw new ConflictError(`The policy has no rule ${rule}. Reload the page`);
  const lastDay = addDays(getToday(context), RULE_LIFETIME_DAYS);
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
  await writePolicy(
    context,
    ref,
    { ...draft, version: saved.version },
    {
      changedRule: { name: rule },
    },
  );
  const { clusterUid } = getClusterOrThrow(clusters, ref.cluster);
  const id = { clusterUid, ...toPipelineKey(ref) };
  if (change === 'resume' || change === 'remove') {
    await autoApprovals.spotChecks.reset(id, rule);
    await context.execution.wakeUps.add('pipeline', ref);
  }
  return getRules(context, ref);
}

function getToday({ clock, settings }: PolicyContext): string {
  return toLocalDay(clock.now(), settings.timeZone);
}

/** A reason can quote a run, so this returns only gates that the caller may read. */
async function listRecentEvaluations(
  { gateEvaluations }: PolicyContext,
  ref: PipelineRef,
  { store }: PipelineAccess,
  readable: AllowedWorkloads,
): Promise<GateEvaluation[]> {
  const pages = gateEvaluations.listRecent(
    store.clusterUid,
    toPipelineKey(ref),
    MAX_RECENT_GATES,
  );
  const { value: evaluations = [] }: { value?: GateEvaluation[] } =
    await pages.next();
  return evaluations.filter(gate =>
    readable.includes(toGateResource({ ...ref, pipeline: ref.name }, gate)),
  );
}

/** Re-evaluates with the current policy, because an older version may have had other limits. */
async function collectPipelineReasons(
  context: PolicyContext,
  policy: PolicyText,
  gates: readonly GateEvaluation[],
): Promise<PolicyReason[]> {
  const { signal } = context;
  const results = reevaluateGates(context.rego, policy, [gates], {
    signal,
  });
  const reasons: PolicyReason[] = [];
  for await (const { pipelineVerdict } of results)
    reasons.push(...listVerdictReasons(pipelineVerdict));
  return reasons;
}

async function listTeamRules(
  context: PolicyContext,
  ref: PipelineRef,
  { store, editable }: PipelineAccess,
  facts: {
    policy: PolicyText;
    frame?: TeamFrame;
    viewer?: string;
  },
): Promise<TeamRuleView[]> {
  const { signal, rego, policyChanges, autoApprovals } = context;
  const key = toPipelineKey(ref);
  const { policy, frame, viewer = '' } = facts;
  await rego.check(policy, signal);
  const rules = await rego.evaluateTeamRules(policy, {}, signal);
  const last = await policyChanges.getLatest(store.clusterUid, key);
  const id = { clusterUid: store.clusterUid, ...key };
  const today = getToday(context);
  const days: [string, string] = [addDays(today, -6), today];
  const weeklyUsage = await autoApprovals.getSpentBetween(id, days);
  const { spotChecks } = autoApprovals;
  const paused = await spotChecks.listPaused(id);
  return Promise.all(
    rules.map(async rule => {
      const { name, title, until } = rule;
      const origin = findRuleOrigin(last, policy.text, name);
      const { people = [], gates = [], since, acceptedRate } = origin ?? {};
      const state = getTeamRuleState({ ...rule, origin }, frame, today);
      const maySee = editable.includes(ref) || people.includes(viewer);
      return {
        name,
        title,
        until,
        since,
        people: [...people],
        ...toLimitsView(clampToPlatformLimits(rule, frame)),
        state: state === 'counts' && paused.has(name) ? 'paused' : state,
        ...(needsReview(origin) && { needsReview: true }),
        ...(acceptedRate !== undefined && {
          spotChecks: {
            acceptedRate,
            ...toSpotChecksView(await spotChecks.listRecent(id, name), maySee),
          },
        }),
        week: weeklyUsage.get(name) ?? EMPTY_TOTALS,
        examples: maySee
          ? await autoApprovals.listExamples(id, days, name)
          : [],
        gates: maySee ? [...gates] : [],
      };
    }),
  );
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
