import type {
  GateLink,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyInput,
  PolicyReason,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { canonicalJson } from '../domain/digest';
import { listUsersToConfirm } from '../domain/gate/authors';
import { isDoneBefore } from '../domain/gate/doneBefore';
import { findEarlyActionIndexes } from '../domain/gate/earlyActions';
import {
  computeFinalVerdict,
  type FinalVerdict,
} from '../domain/gate/computeFinalVerdict';
import {
  isGateClosed,
  getEffectiveVotes,
  hasQuorum,
  type GateWithDecisions,
} from '../domain/gate/evaluateGate';
import type { ObjectedActions } from '../domain/gate/objections';
import { ALL_AUTO_APPROVALS } from '../domain/rules/dailyLimits';
import { toLocalDay } from '../domain/rules/days';
import { listAutoApprovalLimits } from '../domain/rules/limitAutoApprovals';
import type { PipelineVerdict } from '../domain/rules/overruleWithTeamRules';
import type { AutoApproval } from '../domain/rules/teamRule';
import type { ObservedWorkload } from '../domain/workload/observed';
import type {
  AutoApprovalUsage,
  AutoApprovalScope,
  SpotCheckState,
} from '../domain/rules/autoApprovalUsage';
import type { ReconcilerPorts } from './ports';
import { assertFreshEvidence } from './EvidenceCache';
import { startSpotCheck } from './startSpotCheck';
import { listCurrentApprovals } from '../domain/gate/seenVerdicts';
import { readSelection } from '../domain/gate/selection';

export interface TeamRulesInput {
  gate: GateWithDecisions & Omit<WorkloadGate, 'decisions'>;
  input: PolicyInput;
  platform: PolicyVerdict;
  pipelineVerdict: PipelineVerdict | undefined;
  reviewReasons: readonly PolicyReason[];
  objected?: ObjectedActions;
  /** True if the policy denies what would run. */
  isDenied: boolean;
  /** Indexes of the actions that another gate shows too. They never start early. */
  shared: ReadonlySet<number>;
}

interface TeamRulesResult {
  finalVerdict: FinalVerdict;
  autoApprovals: AutoApproval[];
  /** Ids of the actions that the action runner starts now. */
  early: string[];
  /** The auto-approvals that take effect with this verdict and are not counted yet. */
  due: AutoApproval[];
}

/** Other gates can use up the limits between reading and recording the usage. Each retry finds less of them left. */
const MAX_TRIES = 5;

/** Computes the verdict with the team rules and daily limits. Auto-approvals are counted before it is published. */
export async function applyTeamRules(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
  rulesInput: TeamRulesInput,
): Promise<TeamRulesResult> {
  const { gate, platform, pipelineVerdict } = rulesInput;
  const hasRules = platform.teamsMayOverrule && pipelineVerdict?.rules?.length;
  const input = hasRules
    ? await withUnknownAuthors(ports, rulesInput.input)
    : rulesInput.input;
  const checks: Partial<SpotCheckState> = {};
  const apply = (usage: AutoApprovalUsage) => {
    const isRestored = isToday(usage.restoredAt, observed);
    const facts = { ...rulesInput, ...checks, input, isRestored };
    return evaluateTeamRules(observed, facts, usage);
  };
  const { scope, link } = getAutoApprovalScope(observed, gate);
  const countsAll = listAutoApprovalLimits(rulesInput).length > 0;
  if (!hasRules && !countsAll) {
    const result = apply({ usage: new Map(), counted: new Set() });
    // Without limits, nothing reads what is counted. An early action was counted before it was queued.
    const queued = ports.cachedEvidence ? listEarlyIndexes(observed, gate) : [];
    if (result.due.every(({ index }) => queued.includes(index))) return result;
    assertFreshEvidence(ports);
    await ports.autoApprovals.record(scope, {
      autoApprovals: result.due,
      link,
    });
    return result;
  }
  const limited = { ...scope, countsAll };
  const { spotChecks } = ports.autoApprovals;
  Object.assign(checks, await spotChecks.getState(scope));
  for (let tries = 0; tries < MAX_TRIES; tries += 1) {
    const current = await ports.autoApprovals.getUsage(limited);
    // What is counted already has taken effect, so it can't be checked any more.
    if (!checks.isSpotCheck && current.counted.size === 0)
      checks.isSpotCheck = await startSpotCheck(ports, spotChecks, observed, {
        ...rulesInput,
        ...checks,
        scope,
        link,
        autoApprovals: apply(current).autoApprovals,
      });
    const result = apply(current);
    const { due: autoApprovals } = result;
    if (autoApprovals.length === 0) return result;
    assertFreshEvidence(ports);
    const isSame = (usage: AutoApprovalUsage) =>
      canonicalJson(apply(usage).autoApprovals) ===
      canonicalJson(result.autoApprovals);
    if (
      await ports.autoApprovals.record(limited, { autoApprovals, link }, isSame)
    )
      return result;
  }
  throw new Error('too many gates count against the daily limits');
}

/** A requester or author whom the catalog can't confirm may have written a rule under another name. */
async function withUnknownAuthors(
  { members, settings, logger }: ReconcilerPorts,
  input: PolicyInput,
): Promise<PolicyInput> {
  const { requester, authors } = input;
  const { unknownRequester } = settings;
  const users = listUsersToConfirm({ requester }, authors, unknownRequester);
  const unconfirmed = await members.listMissing(users).catch(error => {
    logger.warn(`Failed to look up a run's authors in the catalog: ${error}`);
    return users;
  });
  return unconfirmed.length > 0 ? { ...input, hasUnknownAuthor: true } : input;
}

function listEarlyIndexes(
  { gates }: ObservedWorkload,
  { nodeId }: Pick<WorkloadGate, 'nodeId'>,
): number[] {
  const gate = gates.find(one => one.nodeId === nodeId);
  const records = gate?.state === 'waiting' ? gate.actionRecords : [];
  return records.filter(({ isEarly }) => isEarly).map(({ index }) => index);
}

function isToday(
  time: string | undefined,
  { now, settings }: ObservedWorkload,
) {
  const { timeZone } = settings;
  return (
    time !== undefined &&
    toLocalDay(time, timeZone) === toLocalDay(now, timeZone)
  );
}

/** Returns the scope that this gate's auto-approvals currently count against. */
export function getAutoApprovalScope(
  { cluster, seals, spec, now, settings, workload }: ObservedWorkload,
  gate: Pick<WorkloadGate, 'workflowUid' | 'nodeId' | 'attempt' | 'openedAt'>,
): { scope: AutoApprovalScope; link: GateLink } {
  const { clusterUid, namespace, workloadUid: uid } = seals.scope;
  const { workflowUid, nodeId, attempt, openedAt: at } = gate;
  return {
    scope: {
      cluster,
      clusterUid,
      namespace,
      workflowUid,
      nodeId,
      pipeline: spec.orchestration.workflowTemplateRef.name,
      day: toLocalDay(now, settings.timeZone),
    },
    link: { workload: workload.metadata.name, uid, attempt, nodeId, at },
  };
}

function evaluateTeamRules(
  { settings, now }: ObservedWorkload,
  rulesInput: TeamRulesInput &
    Partial<SpotCheckState> & { isRestored?: boolean },
  { usage, counted }: AutoApprovalUsage,
): TeamRulesResult {
  const { gate, input, reviewReasons } = rulesInput;
  const isExempt = (index: number) =>
    counted.has(index) || isDoneBefore(gate.doneBefore, index);
  const { finalVerdict, autoApprovals } = computeFinalVerdict({
    ...rulesInput,
    usage,
    isExempt,
    openedAt: gate.openedAt,
    allowUnknownRequester: settings.unknownRequester === 'allow',
  });
  const { veto, approvals } = getEffectiveVotes(gate);
  const isUndecided =
    !veto &&
    approvals.length === 0 &&
    !rulesInput.isDenied &&
    !isGateClosed(gate, now);
  const early =
    isUndecided && finalVerdict.verdict === 'review' && !rulesInput.isSpotCheck
      ? findEarlyActionIndexes({
          gate,
          reviewReasons,
          actions: input.actions,
          actionVerdicts: finalVerdict.actionVerdicts,
          withoutPeople: settings.withoutPeople,
        }).filter(index => !rulesInput.shared.has(index))
      : [];
  const isApproved = isUndecided && finalVerdict.verdict === 'allow';
  const effective = isUndecided
    ? autoApprovals.filter(({ index }) => isApproved || early.includes(index))
    : listPassingWithApproval(rulesInput, finalVerdict, autoApprovals);
  return {
    finalVerdict,
    autoApprovals,
    early: early.flatMap(index => input.actions[index]?.id ?? []),
    due: effective.filter(({ index }) => !isExempt(index)),
  };
}

/**
 * Approvers don't review what is allowed already, so those actions count against the limits when people approve the
 * gate. The exception is a gate that needs a person whatever the policies say.
 */
function listPassingWithApproval(
  { gate, input, isDenied, reviewReasons, objected }: TeamRulesInput,
  { verdict, actionVerdicts }: FinalVerdict,
  autoApprovals: readonly AutoApproval[],
): AutoApproval[] {
  const { veto, approvals } = getEffectiveVotes(gate);
  const current = listCurrentApprovals(gate, approvals, actionVerdicts);
  if (veto || isDenied || verdict === 'deny' || !hasQuorum(gate.terms, current))
    return [];
  const { excluded = [], edited = {} } = readSelection(current[0] ?? {});
  const changed = new Set([...excluded, ...Object.keys(edited)]);
  const needsPerson = reviewReasons.length > 0 || objected !== undefined;
  return autoApprovals.filter(
    ({ rule, index }) =>
      !(rule === ALL_AUTO_APPROVALS && needsPerson) &&
      !changed.has(input.actions[index]?.id ?? ''),
  );
}
