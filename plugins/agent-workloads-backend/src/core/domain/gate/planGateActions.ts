import type {
  GateAddress,
  GateResolution,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { buildPreviousFile, type RunFile } from '../contract/runFiles';
import { buildApprovedFiles } from './buildApprovedFiles';
import { getCurrentDeadline } from './deadlines';
import { buildDossier } from './dossier';
import { POLICY_ACTOR, getEffectiveVotes } from './evaluateGate';
import { applyActionDescriptors } from '../actions/actionDescriptors';
import {
  listApprovedActions,
  listStartedEarlyActions,
  findCurrentAction,
  hasQueuedApprovedActions,
  isQueuedOrRunning,
  findFollowUpBlocker,
  type IndexedAction,
} from '../actions/actionRecords';
import { getVerifiedProposal } from './evidence';
import {
  computeGateDeadline,
  isExecutingActions,
  type ObservedGate,
} from './observedGates';
import { planSharedActions, type RefusedAction } from './planSharedActions';
import { toKubeTimestamp } from '../time';
import type { ObservedWorkload } from '../workload/observed';
import { getWorkflowName } from '../run/attempts';
import type { Run } from '../run/readWorkflow';
import type { RecordedResolution } from './resolution';

export interface ResolveGateEffect {
  type: 'resolveGate';
  gate: GateAddress;
  resolution: GateResolution;
  /** Files that the steps after the gate can read. */
  files: RunFile[];
}

/** Hands approved actions to the replica that has the sign-in of `by`. */
export interface StartActionsEffect {
  type: 'beginWork';
  gate: Pick<GateAddress, 'workflowUid' | 'nodeId'>;
  actions: IndexedAction[];
  /** The person who gave the last approval, or the policy. */
  by: string;
  /** True if people still decide about the other actions. */
  isEarly?: true;
  /** Why the actions wait for Continue. */
  waits?: string;
  /** Approved actions that are recorded as not done, because another gate did not approve them. */
  refused?: RefusedAction[];
  /** Since when the actions may have started. */
  approvedAt: string;
}

/** Gives up the early actions that have not started. */
export interface CancelActionsEffect {
  type: 'closeWork';
  gate: StartActionsEffect['gate'];
}

/** What a waiting gate needs: its end, or another pass. */
export interface GatePlan {
  actions: Array<ResolveGateEffect | StartActionsEffect | CancelActionsEffect>;
  recheckAt?: Date;
}

/** Shortest and longest time before the portal asks again for evidence or a verdict. */
const MIN_REQUEUE_MS = 5_000;
const MAX_REQUEUE_MS = 5 * 60_000;
/** No object changes when another replica has run an action. */
const ACTION_POLL_MS = 1_000;

/**
 * Decides what a waiting gate needs.
 *
 * A gate ends in two passes. The first one writes the outcome into the status (`gateStatus.ts`). From then on, the API takes
 * no decisions. The second one finds that record and ends the node in Argo, so the run goes on.
 *
 * In one pass, this could happen: the portal reads one approval and lets the run go on. In the same moment, somebody rejects
 * and is told that it counts. The status has one version, and each writer must name it. So either the rejection comes first,
 * and the outcome conflicts and is judged again, or the outcome comes first, and the person learns that the gate is closed.
 * If the portal dies between the passes, the next one goes on from the record.
 *
 * If the portal runs approved actions itself, the node waits until they have ended. Steps after the gate may need them.
 * It also waits for an early action after a rejection, so that the answer and the next attempt know how it ended.
 *
 * Read `evaluateGate.ts` first: it says how a gate ends.
 */
export function planGateActions(
  o: ObservedWorkload,
  run: Run,
  gate: ObservedGate,
): GatePlan {
  const { record, node, resolution, check, verdict, judgement } = gate;
  if (!node) return { actions: [] };
  if (!record)
    return { actions: [], recheckAt: addMilliseconds(o.now, MIN_REQUEUE_MS) };
  if (!gate.trusted) return planForgedGate(o, run, gate);
  const isSame = check?.kind === 'same';
  const work =
    resolution &&
    (resolution.state === 'Approved'
      ? planApprovedActions(o, run, gate)
      : planEarlyCancellation(o, gate));
  if (work) return work;
  if (resolution && (resolution.state !== 'Approved' || isSame))
    return { actions: [buildResolveEffect(o, run, gate, resolution)] };
  if (judgement?.kind !== 'waiting' || resolution)
    return { actions: [], recheckAt: addMilliseconds(o.now, MIN_REQUEUE_MS) };
  const deadline = getCurrentDeadline(record);
  const late = o.now >= deadline;
  // The policy knows the time, so its verdict may change when nothing else does.
  const asksPolicy =
    record.terms.mode !== 'Manual' && judgement.given.length === 0;
  const again =
    asksPolicy || verdict?.kind === 'failed' || !isSame
      ? [addMilliseconds(o.now, computeRequeueInterval(o.now, record.openedAt))]
      : [];
  return {
    actions: planEarlyActions(gate),
    recheckAt: findEarliestTime([...(late ? [] : [deadline]), ...again]),
  };
}

/** Begins what the rules allow while people decide about the rest. */
function planEarlyActions({
  record,
  check,
  verdict,
  work = [],
}: ObservedGate): StartActionsEffect[] {
  const proposal = getVerifiedProposal(check);
  const uses = check?.kind === 'same' ? check.uses : undefined;
  if (!record || !proposal || !uses || verdict?.kind !== 'verdict') return [];
  const { early = [], report } = verdict;
  // The status says it first, so people can see why an action ran.
  const isShown =
    record.policy?.verdict === report.verdict &&
    record.policy.actionVerdicts === report.actionVerdicts;
  if (!isShown || early.length === 0) return [];
  const known = new Set(work.map(({ place }) => place));
  const actions = listApprovedActions(
    applyActionDescriptors(proposal, uses).actions.map(runs => ({ runs })),
    uses,
  ).filter(
    ({ place, action }) => early.includes(action.id) && !known.has(place),
  );
  return actions.length > 0
    ? [
        {
          type: 'beginWork',
          gate: record,
          actions,
          by: POLICY_ACTOR,
          isEarly: true,
          approvedAt: record.openedAt,
        },
      ]
    : [];
}

/** Undefined if all early actions of a gate without an approval have ended. */
function planEarlyCancellation(
  o: ObservedWorkload,
  { record, work = [] }: ObservedGate,
): GatePlan | undefined {
  const own = work.filter(({ otherGate }) => !otherGate);
  if (!record || !findCurrentAction(own)) return undefined;
  const isLeft = own.some(({ state }) => ['queued', 'waiting'].includes(state));
  return {
    actions: isLeft ? [{ type: 'closeWork', gate: record }] : [],
    recheckAt: addMilliseconds(o.now, ACTION_POLL_MS),
  };
}

/** Undefined if the portal has nothing to run any more. */
function planApprovedActions(
  o: ObservedWorkload,
  run: Run,
  gate: ObservedGate,
): GatePlan | undefined {
  const { record, resolution, check, decisions, work = [] } = gate;
  const current = findCurrentAction(work);
  const later = (ms: number) => ({
    actions: [],
    recheckAt: addMilliseconds(o.now, ms),
  });
  const busy =
    current && later(ACTION_POLL_MS * (isQueuedOrRunning(current) ? 1 : 3));
  // Early actions end first, because their end says whether the others may start.
  if (hasQueuedApprovedActions(work) || work.some(isQueuedOrRunning))
    return busy;
  const proposal = getVerifiedProposal(check);
  const uses = check?.kind === 'same' ? check.uses : undefined;
  if (!record || !resolution || !proposal || !uses) return busy;
  // The status says it first, so no action runs whose approval a stop could take back.
  if (!isExecutingActions(gate)) return later(ACTION_POLL_MS);
  const approved = { ...record, resolution, decisions };
  const dossier = buildDossier(
    approved,
    applyActionDescriptors(proposal, uses),
  );
  const begun = [
    ...listStartedEarlyActions(work),
    ...work.filter(item => item.otherGate),
  ];
  const left = listApprovedActions(dossier.actions, uses).filter(({ place }) =>
    begun.every(item => item.place !== place),
  );
  if (left.length === 0) return busy;
  const plan = planSharedActions({ run, gates: o.gates }, gate, left);
  if ('waitsFor' in plan)
    return later(computeRequeueInterval(o.now, resolution.at));
  const by = resolution.by.includes(POLICY_ACTOR)
    ? POLICY_ACTOR
    : getEffectiveVotes(approved).approvals.at(-1)?.by ?? resolution.by.at(-1);
  if (!by) return later(ACTION_POLL_MS);
  const waits = begun
    .map(item => findFollowUpBlocker(item, item))
    .find(Boolean);
  const approvedAt = resolution.at;
  return {
    actions: [
      { type: 'beginWork', gate: record, ...plan, by, waits, approvedAt },
    ],
    recheckAt: addMilliseconds(o.now, ACTION_POLL_MS / 4),
  };
}

/** A forged record approves nothing. The gate ends at the deadline from the workload's spec. */
function planForgedGate(
  o: ObservedWorkload,
  run: Run,
  gate: ObservedGate,
): GatePlan {
  if (!gate.node) return { actions: [] };
  const { suspendGate } = o.spec.timeouts;
  const deadline = new Date(computeGateDeadline(gate.node, suspendGate));
  if (o.now < deadline) return { actions: [], recheckAt: deadline };
  const comment =
    'No decision could be believed: the record of the gate was changed';
  const timedOut = { state: 'TimedOut' as const, by: [], comment };
  return { actions: [buildResolveEffect(o, run, gate, timedOut)] };
}

/** The longer a gate has waited, the longer the interval. This needs no stored state. */
function computeRequeueInterval(now: Date, openedAt: string): number {
  const waited = now.getTime() - Date.parse(openedAt);
  return Math.min(MAX_REQUEUE_MS, Math.max(MIN_REQUEUE_MS, waited / 2));
}

function addMilliseconds(now: Date, ms: number) {
  return new Date(now.getTime() + ms);
}

export function findEarliestTime(times: readonly Date[]): Date | undefined {
  return [...times].sort((a, b) => a.getTime() - b.getTime())[0];
}

function buildResolveEffect(
  o: ObservedWorkload,
  run: Run,
  gate: ObservedGate,
  resolution: Omit<RecordedResolution, 'at' | 'mac'>,
): ResolveGateEffect {
  const approved = resolution.state === 'Approved';
  const key = { workflowUid: run.uid, nodeId: gate.nodeId, attempt: o.attempt };
  return {
    type: 'resolveGate',
    gate: {
      namespace: run.namespace,
      workflowName: run.name,
      workflowUid: run.uid,
      nodeId: gate.nodeId,
      // An approval is only for the version of the run that was checked. A rejection is for any version.
      ...(approved && { resourceVersion: run.resourceVersion }),
    },
    resolution: {
      phase: approved ? 'Succeeded' : 'Failed',
      message: o.seals.sealNodeMessage(key, resolution),
      finishedAt: toKubeTimestamp(o.now),
    },
    files: buildResolutionFiles(o, run, gate, resolution),
  };
}

function buildResolutionFiles(
  o: ObservedWorkload,
  run: Run,
  gate: ObservedGate,
  resolution: Omit<RecordedResolution, 'at' | 'mac'>,
): RunFile[] {
  const proposal = getVerifiedProposal(gate.check);
  const files = { mounted: run.mountedFiles, resolution, proposal };
  if (resolution.sentBack) {
    const decisions = o.gates
      .flatMap(other => other.decisions)
      .sort((a, b) => a.at.localeCompare(b.at));
    const first = decisions.findIndex(one => one.decision === 'sendBack');
    // The file can't be replaced, so it is written by the gate that was sent back first, with what was said until then.
    if (!gate.decisions.some(one => one === decisions[first])) return [];
    // If this pass is interrupted, the next one may read the proposal. It could not replace a file without it.
    if (gate.record?.proposalDigest && !proposal) return [];
    return buildPreviousFile({
      ...files,
      work: gate.work,
      decisions: decisions.slice(0, first + 1),
      workflowName: getWorkflowName(o.workload, o.attempt + 1),
    });
  }
  if (resolution.state !== 'Approved') return [];
  if (!gate.record) return [];
  const record = {
    ...gate.record,
    decisions: gate.decisions,
    resolution: { at: '', mac: '', ...resolution },
  };
  return buildApprovedFiles({
    workflowName: run.name,
    mounted: run.mountedFiles,
    dossier: buildDossier(record, proposal, gate.work),
    gates: run.plan.filter(({ kind }) => kind === 'gate').length,
  });
}
