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
import { isDoneBefore } from '../domain/gate/doneBefore';
import { findEarlyActionIndexes } from '../domain/gate/earlyActions';
import {
  computeFinalVerdict,
  type FinalVerdict,
} from '../domain/gate/computeFinalVerdict';
import {
  isGateClosed,
  getEffectiveVotes,
  type GateWithDecisions,
} from '../domain/gate/evaluateGate';
import type { ObjectedActions } from '../domain/gate/objections';
import { pauseTeamRules } from '../domain/restore/pauseTeamRules';
import { toLocalDay } from '../domain/rules/days';
import type { PipelineVerdict } from '../domain/rules/overruleWithTeamRules';
import type { AutoApproval } from '../domain/rules/teamRule';
import type { ObservedWorkload } from '../domain/workload/observed';
import type {
  AutoApprovalUsage,
  AutoApprovalScope,
} from './AutoApprovalLedger';
import type { ReconcilerPorts } from './ports';

interface TeamRulesInput {
  gate: GateWithDecisions & Omit<WorkloadGate, 'decisions'>;
  input: PolicyInput;
  platform: PolicyVerdict;
  own: PipelineVerdict | undefined;
  forPeople: readonly PolicyReason[];
  objected?: ObjectedActions;
  /** True if the policy denies what would run. */
  isDenied: boolean;
  /** Indexes of the actions that another gate shows too. They never start early. */
  shared: ReadonlySet<number>;
}

interface TeamRulesResult {
  joined: FinalVerdict;
  passes: AutoApproval[];
  /** Ids of the actions that the portal begins now. */
  early: string[];
  /** The passes that are approved with this verdict, and not counted yet. */
  due: AutoApproval[];
}

/** Other gates can take the room between a look and the count. Each time, there is less of it. */
const MAX_TRIES = 5;

/** The verdict with the team's rules. What they approve is counted before anybody learns of it. */
export async function applyTeamRules(
  { autoApprovals }: ReconcilerPorts,
  observed: ObservedWorkload,
  said: TeamRulesInput,
): Promise<TeamRulesResult> {
  const { gate, platform, own } = said;
  const apply = (account: AutoApprovalUsage) => {
    const result = evaluateTeamRules(observed, said, account);
    if (!isToday(account.restoredAt, observed)) return result;
    const ids = result.passes.flatMap(
      ({ place }) => said.input.actions[place]?.id ?? [],
    );
    const paused = { ...said, platform: pauseTeamRules(platform, ids) };
    return evaluateTeamRules(observed, paused, account);
  };
  if (!platform.teamsMayOverrule || !own?.rules?.length)
    return apply({ spent: new Map(), counted: new Set() });
  if (!autoApprovals) throw new Error('this portal counts no limits');
  const { place, link } = getAutoApprovalScope(observed, gate);
  for (let tries = 0; tries < MAX_TRIES; tries += 1) {
    const result = apply(await autoApprovals.getUsage(place));
    const { due: passes } = result;
    const isSame = (account: AutoApprovalUsage) =>
      canonicalJson(apply(account).passes) === canonicalJson(result.passes);
    if (
      passes.length === 0 ||
      (await autoApprovals.record(place, { passes, link }, isSame))
    )
      return result;
  }
  throw new Error('too many gates count against the limits of the team');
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

/** Where passes of this gate count now. */
export function getAutoApprovalScope(
  { cluster, seals, spec, now, settings, workload }: ObservedWorkload,
  gate: Pick<WorkloadGate, 'workflowUid' | 'nodeId' | 'attempt' | 'openedAt'>,
): { place: AutoApprovalScope; link: GateLink } {
  const { clusterUid, namespace, workloadUid: uid } = seals.place;
  const { workflowUid, nodeId, attempt, openedAt: at } = gate;
  return {
    place: {
      ...{ cluster, clusterUid, namespace, workflowUid, nodeId },
      pipeline: spec.orchestration.workflowTemplateRef.name,
      day: toLocalDay(now, settings.timeZone),
    },
    link: { workload: workload.metadata.name, uid, attempt, nodeId, at },
  };
}

function evaluateTeamRules(
  { settings, now }: ObservedWorkload,
  said: TeamRulesInput,
  { spent, counted }: AutoApprovalUsage,
): TeamRulesResult {
  const { gate, input, forPeople } = said;
  const isFree = (place: number) =>
    counted.has(place) || isDoneBefore(gate.doneBefore, place);
  const { joined, passes } = computeFinalVerdict({
    ...{ ...said, spent, isFree },
    openedAt: gate.openedAt,
    trustsUnknown: settings.unknownRequester === 'allow',
  });
  const { veto, approvals } = getEffectiveVotes(gate);
  const isUndecided =
    !veto &&
    approvals.length === 0 &&
    !said.isDenied &&
    !isGateClosed(gate, now);
  const early =
    isUndecided && joined.verdict === 'review'
      ? findEarlyActionIndexes({
          ...{ gate, forPeople, actions: input.actions },
          actionVerdicts: joined.actionVerdicts,
          withoutPeople: settings.withoutPeople,
        }).filter(place => !said.shared.has(place))
      : [];
  const isApproved = isUndecided && joined.verdict === 'allow';
  return {
    joined,
    passes,
    early: early.flatMap(place => input.actions[place]?.id ?? []),
    due: passes.filter(
      ({ place }) => !isFree(place) && (isApproved || early.includes(place)),
    ),
  };
}
