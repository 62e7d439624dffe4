import type {
  GateAddress,
  GateResolution,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { type RunFile } from '../../contract/runFiles';
import { buildPreviousFile } from '../buildRunFiles';
import { buildApprovedFiles } from '../../gate/buildApprovedFiles';
import { getCurrentDeadline, computeGateDeadline } from '../../gate/deadlines';
import { buildDossier } from '../../gate/dossier';
import {
  describePolicyDenial,
  getEffectiveVotes,
} from '../../gate/evaluateGate';
import {
  POLICY_ACTOR,
  findCurrentAction,
  findFollowUpBlocker,
  hasQueuedApprovedActions,
  isQueuedOrRunning,
  listApprovedActions,
  listStartedEarlyActions,
  type IndexedAction,
} from '../../actions/actionRecords';
import { applyActionDescriptors } from '../../actions/actionDescriptors';
import { getVerifiedProposal } from '../../gate/evidence';
import { describeInvalidProposal } from './invalidProposal';
import {
  planSharedActions,
  type RefusedAction,
} from '../../gate/planSharedActions';
import { toKubeTimestamp } from '../../time';
import type { ObservedWorkload } from '../observed';
import { getWorkflowNames } from '../../run/workflowNames';
import type { Run } from '../../run/Run';
import { type ShownResolution, toShownResolution } from '../../gate/resolution';
import {
  doesRejectionStopRun,
  type ExecutingGate,
  type ForgedGate,
  type ObservedGate,
  type ResolvingGate,
  type WaitingGate,
} from '../../gate/gateStates';
import { OBJECTIONS_UNREADABLE_REASON } from '../../gate/objections';
import { POLICY_ERROR_CODE } from '../../rules/policyErrors';
import { RULES_SKIPPED_REASON } from '../../rules/overruleWithTeamRules';
import { assertNever } from '../../assertNever';

export interface ResolveGateEffect {
  type: 'resolveGate';
  gate: GateAddress;
  resolution: GateResolution;
  /** Files that the steps after the gate can read. */
  files: RunFile[];
  /** True for an approval, and for a rejection that starts a rollback. */
  startsSteps: boolean;
}

/** Hands approved actions to the replica that has the credentials of `by`. */
export interface StartActionsEffect {
  type: 'startActions';
  gate: Pick<GateAddress, 'workflowUid' | 'nodeId'>;
  actions: IndexedAction[];
  /** The person who gave the last approval, or the policy. */
  by: string;
  /** True if approvers are still deciding on the other actions. */
  isEarly?: true;
  /** Why the actions wait for Continue. */
  waitReason?: string;
  /** Approved actions that are recorded as not done, because another gate did not approve them. */
  refused?: RefusedAction[];
  /** The earliest time at which the actions may have started. */
  approvedAt: string;
}

/** Cancels the early actions that have not started. */
export interface CancelActionsEffect {
  type: 'cancelActions';
  gate: StartActionsEffect['gate'];
}

/** The effects for a waiting gate, and when to requeue it. */
export interface GatePlan {
  actions: Array<ResolveGateEffect | StartActionsEffect | CancelActionsEffect>;
  requeueAt?: Date;
}

/** Bounds of the interval at which the controller retries after a problem. */
const MIN_REQUEUE_MS = 5_000;
const MAX_REQUEUE_MS = 5 * 60_000;
/** A change of an action wakes its gate. The timer is for a lost wake-up. */
const MIN_ACTION_REQUEUE_MS = 15_000;
/** Reasons for a review that can come from an outage. */
const TRANSIENT_REASONS = [
  POLICY_ERROR_CODE,
  OBJECTIONS_UNREADABLE_REASON.code,
  RULES_SKIPPED_REASON.code,
];

/**
 * Plans the effects for a waiting gate.
 *
 * A gate ends in two reconciles. The first writes the outcome to the status (`gateStatus.ts`), after which the API
 * accepts no more decisions. The second finds that record and ends the node in Argo, so the run continues.
 *
 * A single reconcile would have a race: the controller reads an approval and resumes the run, while someone rejects and
 * is told that the rejection counts. Status writes use optimistic concurrency. So either the rejection comes first, and
 * the outcome conflicts and is evaluated again, or the outcome comes first, and the user learns that the gate is
 * closed. If the controller crashes between the two reconciles, the next one continues from the record.
 *
 * If the action runner executes the approved actions, the node waits until they have ended, because later steps may
 * need them. It also waits for an early action after a rejection, so that the response and the next attempt have its
 * result.
 *
 * Read `evaluateGate.ts` first: it defines how a gate ends.
 */
export function planGateActions(
  observed: ObservedWorkload,
  run: Run,
  gate: ObservedGate,
): GatePlan {
  switch (gate.state) {
    case 'opening':
      return requeueAfter(
        observed,
        describeInvalidProposal(observed, gate)
          ? computeRequeueInterval(
              observed.now,
              gate.node.startedAt ?? run.createdAt,
            )
          : MIN_REQUEUE_MS,
      );
    case 'waiting':
      return planWaitingGate(observed, gate);
    case 'resolving':
      return gate.resolution.state === 'Approved'
        ? planApprovedGate(observed, run, gate)
        : (planEarlyCancellation(observed, gate) ?? {
            actions: [buildResolveEffect(observed, run, gate)],
          });
    case 'executing':
      return planApprovedGate(observed, run, gate);
    case 'forged':
      return planForgedGate(observed, run, gate);
    case 'ended':
    case 'missing':
      return { actions: [] };
    default:
      return assertNever(gate);
  }
}

/** The node ends after the last action, and only if the evidence is still what was approved. */
function planApprovedGate(
  observed: ObservedWorkload,
  run: Run,
  gate: ResolvingGate | ExecutingGate,
): GatePlan {
  return (
    planApprovedActions(observed, run, gate) ??
    (gate.check?.kind === 'same'
      ? { actions: [buildResolveEffect(observed, run, gate)] }
      : requeueAfter(observed, MIN_REQUEUE_MS))
  );
}

function planWaitingGate(
  observed: ObservedWorkload,
  gate: WaitingGate,
): GatePlan {
  const { record, check, verdict, outcome } = gate;
  if (outcome?.kind !== 'waiting')
    return requeueAfter(observed, MIN_REQUEUE_MS);
  const deadline = getCurrentDeadline(record);
  const late = observed.now >= deadline;
  // The policy input includes the time, and nothing reports a change with kubectl or on an OPA server.
  const asksPolicy =
    (record.terms.mode !== 'Manual' && outcome.given.length === 0) ||
    describePolicyDenial(verdict) !== undefined;
  // No watched object changes with a file, and approvers should be asked again before they come.
  const watchesFiles = record.artifactDigests !== undefined;
  const hasProblem =
    verdict?.kind === 'failed' ||
    check?.kind !== 'same' ||
    (asksPolicy &&
      verdict?.report.reasons?.some(({ code }) =>
        TRANSIENT_REASONS.includes(code),
      ));
  // A queued early action starts unless the status shows a denial or changed evidence.
  const isUrgent = hasProblem || gate.actionRecords.some(isQueuedOrRunning);
  const interval = isUrgent
    ? computeRequeueInterval(observed.now, record.openedAt)
    : MAX_REQUEUE_MS;
  const requeueTimes =
    asksPolicy || watchesFiles || hasProblem
      ? [addMilliseconds(observed.now, interval)]
      : [];
  return {
    actions: planEarlyActions(gate),
    requeueAt: findEarliestTime([...(late ? [] : [deadline]), ...requeueTimes]),
  };
}

/** Starts the actions that the policy allows while approvers decide on the rest. */
function planEarlyActions({
  record,
  check,
  verdict,
  actionRecords,
}: WaitingGate): StartActionsEffect[] {
  const proposal = getVerifiedProposal(check);
  const descriptors = check?.kind === 'same' ? check.descriptors : undefined;
  if (!proposal || !descriptors || verdict?.kind !== 'verdict') return [];
  const { early = [], report } = verdict;
  // Wait until the status shows the verdict, so that users can see why an action ran.
  const isShown =
    record.policy?.verdict === report.verdict &&
    record.policy.actionVerdicts === report.actionVerdicts;
  if (!isShown || early.length === 0) return [];
  const known = new Set(actionRecords.map(({ index }) => index));
  const actions = listApprovedActions(
    applyActionDescriptors(proposal, descriptors).actions.map(effective => ({
      effective,
    })),
    descriptors,
  ).filter(
    ({ index, action }) => early.includes(action.id) && !known.has(index),
  );
  return actions.length > 0
    ? [
        {
          type: 'startActions',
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
  observed: ObservedWorkload,
  { record, resolution, actionRecords }: ResolvingGate,
): GatePlan | undefined {
  const own = actionRecords.filter(({ otherGate }) => !otherGate);
  if (!findCurrentAction(own)) return undefined;
  const hasUnstarted = own.some(({ state }) =>
    ['queued', 'waiting'].includes(state),
  );
  return {
    actions: hasUnstarted ? [{ type: 'cancelActions', gate: record }] : [],
    requeueAt: waitForActions(observed, resolution.at).requeueAt,
  };
}

/** Undefined if the action runner has nothing left to run. */
function planApprovedActions(
  observed: ObservedWorkload,
  run: Run,
  gate: ResolvingGate | ExecutingGate,
): GatePlan | undefined {
  const { record, resolution, check, decisions, actionRecords } = gate;
  const wait = waitForActions(observed, resolution.at);
  const pendingPlan = findCurrentAction(actionRecords) && wait;
  // Early actions finish first, because their results determine whether the others may start.
  if (
    hasQueuedApprovedActions(actionRecords) ||
    actionRecords.some(isQueuedOrRunning)
  )
    return pendingPlan;
  const proposal = getVerifiedProposal(check);
  const descriptors = check?.kind === 'same' ? check.descriptors : undefined;
  if (!proposal || !descriptors) return pendingPlan;
  // Wait until the status shows the approval, so that no action runs whose approval a stop could still withdraw.
  if (gate.state === 'resolving') return wait;
  const approved = { ...record, resolution, decisions };
  const dossier = buildDossier(
    approved,
    applyActionDescriptors(proposal, descriptors),
  );
  const started = [
    ...listStartedEarlyActions(actionRecords),
    ...actionRecords.filter(item => item.otherGate),
  ];
  const remaining = listApprovedActions(dossier.actions, descriptors).filter(
    ({ index }) => started.every(item => item.index !== index),
  );
  if (remaining.length === 0) return pendingPlan;
  const plan = planSharedActions(
    { run, gates: observed.gates },
    gate,
    remaining,
  );
  if ('waitsFor' in plan)
    return requeueAfter(
      observed,
      computeRequeueInterval(observed.now, resolution.at),
    );
  const by = resolution.by.includes(POLICY_ACTOR)
    ? POLICY_ACTOR
    : (getEffectiveVotes(approved).approvals.at(-1)?.by ??
      resolution.by.at(-1));
  if (!by) return wait;
  const waitReason = started
    .map(item => findFollowUpBlocker(item, item))
    .find(Boolean);
  const approvedAt = resolution.at;
  return {
    actions: [
      {
        type: 'startActions',
        gate: record,
        ...plan,
        by,
        waitReason,
        approvedAt,
      },
    ],
    requeueAt: wait.requeueAt,
  };
}

/** A forged record approves nothing. In an environment, the gate ends at the deadline from the workload's spec. */
function planForgedGate(
  observed: ObservedWorkload,
  run: Run,
  gate: ForgedGate,
): GatePlan {
  if (!gate.node || !observed.kind.enforcesLimits) return { actions: [] };
  const { suspendGate } = observed.spec.timeouts;
  const deadline = new Date(computeGateDeadline(gate.node, suspendGate));
  if (observed.now < deadline) return { actions: [], requeueAt: deadline };
  const comment =
    'No decision could be believed: the record of the gate was changed';
  const timedOut = { state: 'TimedOut' as const, by: [], comment };
  const effect = buildNodeEffect(observed, run, gate.nodeId, timedOut);
  return { actions: [{ ...effect, files: [] }] };
}

/** The longer a gate has waited, the longer the interval. This needs no stored state. */
function computeRequeueInterval(now: Date, openedAt: string): number {
  const waited = now.getTime() - Date.parse(openedAt);
  return Math.min(MAX_REQUEUE_MS, Math.max(MIN_REQUEUE_MS, waited / 2));
}

function waitForActions(
  observed: ObservedWorkload,
  resolvedAt: string,
): GatePlan {
  const interval = computeRequeueInterval(observed.now, resolvedAt);
  return requeueAfter(observed, Math.max(MIN_ACTION_REQUEUE_MS, interval));
}

function requeueAfter({ now }: ObservedWorkload, ms: number): GatePlan {
  return { actions: [], requeueAt: addMilliseconds(now, ms) };
}

function addMilliseconds(now: Date, ms: number) {
  return new Date(now.getTime() + ms);
}

export function findEarliestTime(times: readonly Date[]): Date | undefined {
  return [...times].sort((a, b) => a.getTime() - b.getTime())[0];
}

function buildResolveEffect(
  observed: ObservedWorkload,
  run: Run,
  gate: ResolvingGate | ExecutingGate,
): ResolveGateEffect {
  return {
    ...buildNodeEffect(
      observed,
      run,
      gate.nodeId,
      toShownResolution(gate.record, gate.resolution),
    ),
    files: observed.kind.hasProposals
      ? buildResolutionFiles(observed, run, gate)
      : [],
  };
}

function buildNodeEffect(
  observed: ObservedWorkload,
  run: Run,
  nodeId: string,
  resolution: ShownResolution,
): Omit<ResolveGateEffect, 'files'> {
  const { state, answers } = resolution;
  const approved = state === 'Approved' || state === 'Answered';
  const { next } = run.suspends.get(nodeId) ?? {};
  const hasRollback = Boolean(next?.afterReject.length);
  // While the rollback is held, the step's duration could pass, and Argo would continue as if it were approved.
  const cannotWait =
    hasRollback &&
    observed.stops.blocker &&
    run.listTimedWaits().some(({ id }) => id === nodeId);
  const keepRunning =
    !approved && !cannotWait && !doesRejectionStopRun(run, nodeId);
  const startsSteps = approved || (keepRunning && hasRollback);
  const key = { workflowUid: run.uid, nodeId, attempt: observed.attempt };
  return {
    type: 'resolveGate',
    startsSteps,
    gate: {
      namespace: run.namespace,
      workflowName: run.name,
      workflowUid: run.uid,
      nodeId,
      // Only a rejection that stops our own run is right for any version of it. An external run may have been retried.
      ...((approved || keepRunning || !observed.kind.isLaunched) && {
        resourceVersion: run.resourceVersion,
      }),
    },
    resolution: {
      phase: approved ? 'Succeeded' : 'Failed',
      message: observed.seals.sealNodeMessage(key, resolution),
      finishedAt: toKubeTimestamp(observed.now),
      ...(answers && { outputs: answers }),
      ...(keepRunning && { keepRunning }),
    },
  };
}

function buildResolutionFiles(
  observed: ObservedWorkload,
  run: Run,
  gate: ResolvingGate | ExecutingGate,
): RunFile[] {
  const { record, decisions: own, resolution } = gate;
  const proposal = getVerifiedProposal(gate.check);
  const files = { mounted: run.mountedFiles, resolution, proposal };
  if (gate.state === 'resolving' && resolution.sentBack) {
    const decisions = observed.gates
      .flatMap(other => (other.state === 'opening' ? [] : other.decisions))
      .sort((a, b) => a.at.localeCompare(b.at));
    const first = decisions.findIndex(
      decision => decision.decision === 'sendBack',
    );
    // The file is immutable, so the gate that was sent back first writes it, with the decisions up to that point.
    if (!own.some(decision => decision === decisions[first])) return [];
    // If this reconcile is interrupted, the next one may be able to read the proposal, but could not replace a file
    // written without it.
    if (record.proposalDigest && !proposal) return [];
    return buildPreviousFile({
      ...files,
      diff: gate.sentBackDiff,
      actionRecords: gate.actionRecords,
      decisions: decisions.slice(0, first + 1),
      // Only the runs of an environment get files.
      workflowName: getWorkflowNames(observed.workload, observed.attempt + 1)
        .plain,
    });
  }
  if (resolution.state !== 'Approved') return [];
  return buildApprovedFiles({
    workflowName: run.name,
    mounted: run.mountedFiles,
    dossier: buildDossier(
      { ...record, decisions: own, resolution },
      proposal,
      gate.actionRecords,
    ),
    gates: run.plan.filter(({ kind }) => kind === 'gate').length,
  });
}
