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
import { earlyPlaces } from '../domain/gate/earlyActions';
import { finalVerdict, type FinalVerdict } from '../domain/gate/finalVerdict';
import {
  isClosed,
  standingVotes,
  type VotedGate,
} from '../domain/gate/judgeGate';
import type { ObjectedActions } from '../domain/gate/objections';
import { pauseTeamRules } from '../domain/restore/pauseTeamRules';
import { dayIn } from '../domain/rules/days';
import type { OwnVerdict } from '../domain/rules/overrule';
import type { Pass } from '../domain/rules/teamRule';
import type { Observed } from '../domain/workload/observed';
import type { Account, PassPlace } from './AutoApprovalLedger';
import type { ReconcilerPorts } from './ports';

interface Said {
  gate: VotedGate & Omit<WorkloadGate, 'decisions'>;
  input: PolicyInput;
  platform: PolicyVerdict;
  own: OwnVerdict | undefined;
  forPeople: readonly PolicyReason[];
  objected?: ObjectedActions;
  /** True if the policy denies what would run. */
  isDenied: boolean;
  /** Indexes of the actions that another gate shows too. They never start early. */
  shared: ReadonlySet<number>;
}

interface Applied {
  joined: FinalVerdict;
  passes: Pass[];
  /** Ids of the actions that the portal begins now. */
  early: string[];
  /** The passes that are approved with this verdict, and not counted yet. */
  due: Pass[];
}

/** Other gates can take the room between a look and the count. Each time, there is less of it. */
const MAX_TRIES = 5;

/** The verdict with the team's rules. What they approve is counted before anybody learns of it. */
export async function applyTeamRules(
  { rulePasses }: ReconcilerPorts,
  observed: Observed,
  said: Said,
): Promise<Applied> {
  const { gate, platform, own } = said;
  const apply = (account: Account) => {
    const result = applied(observed, said, account);
    if (!isToday(account.restoredAt, observed)) return result;
    const ids = result.passes.flatMap(
      ({ place }) => said.input.actions[place]?.id ?? [],
    );
    const paused = { ...said, platform: pauseTeamRules(platform, ids) };
    return applied(observed, paused, account);
  };
  if (!platform.teamsMayOverrule || !own?.rules?.length)
    return apply({ spent: new Map(), counted: new Set() });
  if (!rulePasses) throw new Error('this portal counts no limits');
  const { place, link } = passPlaceOf(observed, gate);
  for (let tries = 0; tries < MAX_TRIES; tries += 1) {
    const result = apply(await rulePasses.accountAt(place));
    const { due: passes } = result;
    const isSame = (account: Account) =>
      canonicalJson(apply(account).passes) === canonicalJson(result.passes);
    if (
      passes.length === 0 ||
      (await rulePasses.count(place, { passes, link }, isSame))
    )
      return result;
  }
  throw new Error('too many gates count against the limits of the team');
}

function isToday(time: string | undefined, { now, settings }: Observed) {
  const { timeZone } = settings;
  return time !== undefined && dayIn(time, timeZone) === dayIn(now, timeZone);
}

/** Where passes of this gate count now. */
export function passPlaceOf(
  { cluster, seals, spec, now, settings, workload }: Observed,
  gate: Pick<WorkloadGate, 'workflowUid' | 'nodeId' | 'attempt' | 'openedAt'>,
): { place: PassPlace; link: GateLink } {
  const { clusterUid, namespace, workloadUid: uid } = seals.place;
  const { workflowUid, nodeId, attempt, openedAt: at } = gate;
  return {
    place: {
      ...{ cluster, clusterUid, namespace, workflowUid, nodeId },
      pipeline: spec.orchestration.workflowTemplateRef.name,
      day: dayIn(now, settings.timeZone),
    },
    link: { workload: workload.metadata.name, uid, attempt, nodeId, at },
  };
}

function applied(
  { settings, now }: Observed,
  said: Said,
  { spent, counted }: Account,
): Applied {
  const { gate, input, forPeople } = said;
  const isFree = (place: number) =>
    counted.has(place) || isDoneBefore(gate.doneBefore, place);
  const { joined, passes } = finalVerdict({
    ...{ ...said, spent, isFree },
    openedAt: gate.openedAt,
    trustsUnknown: settings.unknownRequester === 'allow',
  });
  const { veto, approvals } = standingVotes(gate);
  const isUndecided =
    !veto && approvals.length === 0 && !said.isDenied && !isClosed(gate, now);
  const early =
    isUndecided && joined.verdict === 'review'
      ? earlyPlaces({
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
