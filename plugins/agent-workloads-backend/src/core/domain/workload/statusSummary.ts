import type {
  AgentWorkloadStatus,
  Phase,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  describeChangeAfterApproval,
  describeEvidenceChange,
  buildEvidenceChangedCondition,
} from './gates/changedEvidence';
import type { NewCondition } from './conditions';
import {
  describeBlockedClaim,
  describeBlockedStep,
  STEP_BLOCKED,
} from './blockedStep';
import { createStatusMask } from '../run/masking/runSecrets';
import {
  joinMessages,
  maskRunMessage,
  plain,
  quote,
  type RunMessage,
} from '../run/masking/RunMessage';
import { describeToleratedSteps } from '../run/describeStepFailures';
import {
  describeLaterFailures,
  findFailureReason,
  type Failure,
} from './findFailureReason';
import { describeRetriedStep, STEP_RETRIED } from '../run/retriedStep';
import { NOTHING_FOUND, listNothingFoundSummaries } from './nothingFound';
import type { ObservedWorkload } from './observed';
import type { Problem } from '../pipeline/problem';
import {
  findCurrentAction,
  describeActionProgress,
} from '../actions/actionRecords';
import { describeUnclaimedRun, isStartOverdue } from '../run/runTime';
import { buildResultDiffersCondition } from './findResultProblems';
import {
  describeGateEnd,
  formatResolution,
  toShownResolution,
} from '../gate/resolution';
import {
  isOpenGate,
  type ObservedGate,
  hasChangedAfterApproval,
  listChangesAfterApproval,
  findRejection,
} from '../gate/gateStates';
import { assertNever } from '../assertNever';
import type { EvidenceCheck } from '../gate/evidence';
import type { GateOutcome } from '../gate/evaluateGate';
import {
  describeInvalidProposal,
  findProposalError,
  INVALID_PROPOSAL,
} from './gates/invalidProposal';
import { findQuorumWarning } from '../gate/quorumWarnings';
import { findApproverWarning } from './gates/terms';
import { DECISION_UNDONE, STEP_FAILED } from './standing';
import { findStepCause } from './stepCause';
import { findShortTimeWarning } from './launch/gateTimeWarnings';
import { describePendingStop } from './describePendingStop';
import { isStartGate } from '../run/start/startGateId';
import { describeReadOnly } from '../pipeline/connected/readOnly';

/** The status message and conditions that one reconcile computes. */
export interface StatusSummary {
  message: string;
  conditions: NewCondition[];
  causeKind?: string;
  /** The messages that can be about steps, with their kinds. */
  written: RunMessage[];
}

interface StatusSnapshot {
  phase: Phase;
  gates: readonly WorkloadGate[];
  status: AgentWorkloadStatus;
}

/** Builds the conditions and `status.message`. */
export function buildStatusSummary(
  observed: ObservedWorkload,
  snapshot: StatusSnapshot,
): StatusSummary {
  const failure = findFailureReason(observed, snapshot);
  const later = describeLaterFailures(observed, snapshot.gates, failure);
  const undone = describeUndoneDecision(observed, snapshot);
  const difference = undone ? joinMessages(undone, later) : later;
  const cause = observed.run
    ? findStepCause(observed.run, failure)
    : { kind: snapshot.status.causeKind };
  const otherFailures =
    snapshot.phase === 'Completed'
      ? observed.run && describeToleratedSteps(observed.run)
      : // The message of a run that its steps ended already names the others.
        failure?.code !== 'RunFailed' && later;
  const message = joinMessages(
    failure ?? buildStatusMessage(observed, snapshot),
    cause.sentence,
    undone,
    otherFailures,
  );
  const result = describeResult(observed, snapshot.phase, failure);
  const conditions = [
    buildAcceptedCondition(observed),
    buildWorkflowCreatedCondition(observed),
    ...buildApprovedCondition(snapshot.gates),
    conditionBuilder('Succeeded')(result.status, result.reason, result.message),
    ...buildTamperedCondition(observed),
    ...buildEvidenceChangedCondition(
      observed.gates.filter(isOpenGate),
      snapshot,
    ),
    ...buildResultDiffersCondition(observed.resultProblems),
    ...(difference
      ? [
          conditionBuilder('ResultDiffers')(
            'True',
            undone ? DECISION_UNDONE : STEP_FAILED,
            difference.message,
          ),
        ]
      : []),
  ];
  const mask = createStatusMask(observed.run);
  return {
    causeKind: cause.kind,
    message: mask(message.message),
    written: [message, result, difference ?? []]
      .flat()
      .map(each => maskRunMessage(each, mask)),
    conditions: conditions.map(condition => ({
      ...condition,
      message: mask(condition.message),
    })),
  };
}

/** Names a gate at which the run went against what people had decided, so that it doesn't read as plainly completed. */
function describeUndoneDecision(
  { gates }: ObservedWorkload,
  { phase, gates: records }: StatusSnapshot,
): RunMessage | undefined {
  const changed = records.find(hasChangedAfterApproval);
  if (changed && phase === 'Completed')
    return plain(describeChangeAfterApproval(changed));
  const undone = records.find(
    ({ state, nodeId }) =>
      state === 'Bypassed' &&
      gates.some(
        gate =>
          gate.nodeId === nodeId && (gate.inherited ?? findRejection(gate)),
      ),
  );
  return undone && plain(describeGateEnd(undone));
}

/** Builds conditions of one type. */
function conditionBuilder(type: NewCondition['type']) {
  return (
    status: NewCondition['status'],
    reason: string,
    message: string,
  ): NewCondition => ({ type, status, reason, message });
}

function buildAcceptedCondition({
  kind,
  problems,
  requester,
  spec,
  template,
  terms,
  tightened,
}: ObservedWorkload): NewCondition {
  const condition = conditionBuilder('Accepted');
  const [first] = problems;
  if (first) return condition('False', first.code, formatProblems(problems));
  // A workload from kubectl or Git gets no other response.
  const replaced = findApproverWarning(spec.approval.approvers, terms);
  const changes = tightened.join('; ');
  const message = [
    changes
      ? `This run asks for less than the minimum approval requirements, so these terms were tightened: ${changes}`
      : 'The run’s settings are valid',
    replaced,
    findQuorumWarning(terms),
    // A launch from Backstage gets the pipeline's time, unless its requester chose less.
    kind.enforcesLimits &&
      requester.kind !== 'known' &&
      findShortTimeWarning(spec, terms, template),
  ]
    .filter(Boolean)
    .join('. ');
  return condition(
    'True',
    changes || replaced ? 'TermsTightened' : 'Valid',
    message,
  );
}

function buildWorkflowCreatedCondition(
  observed: ObservedWorkload,
): NewCondition {
  const { stage, run, workload, effectProblem, problems } = observed;
  const condition = conditionBuilder('WorkflowCreated');
  const name =
    run?.name ??
    workload.status?.argoWorkflow?.name ??
    workload.spec.orchestration.workflowRef?.name;
  if (stage !== 'new') return condition('True', 'Created', `Workflow ${name}`);
  const problem = effectProblem ?? findNameTakenProblem(observed);
  if (problem) {
    const reason = effectProblem?.isHold ? 'Held' : problem.code;
    return condition('False', reason, problem.message);
  }
  return problems.length > 0
    ? condition(
        'False',
        'NotAccepted',
        'Nothing is created until the run is accepted',
      )
    : condition('False', 'Creating', 'Creating the Workflow');
}

function findNameTakenProblem({
  takenName,
}: ObservedWorkload): Problem | undefined {
  if (!takenName) return undefined;
  return {
    code: 'WorkflowNameTaken',
    field: 'metadata.name',
    message: `Workflow ${takenName} exists, but belongs to something else. Delete it, or use another name for the workload`,
  };
}

function buildApprovedCondition(
  gates: readonly WorkloadGate[],
): NewCondition[] {
  const condition = conditionBuilder('Approved');
  const refused = gates.find(
    ({ state }) => !['Waiting', 'Approved', 'Answered'].includes(state),
  );
  if (refused)
    return [condition('False', refused.state, describeGateEnd(refused))];
  const waiting = gates.filter(({ state }) => state === 'Waiting');
  const names = waiting
    .map(({ name, nodeId }) => (isStartGate(nodeId) ? 'the start gate' : name))
    .join(', ');
  if (waiting.length > 0)
    return [condition('Unknown', 'Waiting', `Waiting at ${names}`)];
  const answered = gates.findLast(({ state }) => state === 'Answered');
  if (answered)
    return [condition('Unknown', 'Answered', describeGateEnd(answered))];
  const last = gates.at(-1);
  return last ? [condition('True', 'Approved', last.reason ?? 'Approved')] : [];
}

/** What the condition `Succeeded` says. */
function describeResult(
  observed: ObservedWorkload,
  phase: Phase,
  failure: Failure | undefined,
): Pick<NewCondition, 'status' | 'reason'> & RunMessage {
  const { run, gates, effectProblem } = observed;
  if (phase === 'Completed') {
    const { reason, message } = describeCompletion(gates);
    return { status: 'True', reason, ...plain(message) };
  }
  if (failure) return { ...failure, status: 'False', reason: failure.code };
  const unknown = (reason: string, message: RunMessage) => ({
    ...message,
    status: 'Unknown' as const,
    reason,
  });
  const proposalError = findProposalError(observed);
  if (proposalError) return unknown(INVALID_PROPOSAL, plain(proposalError));
  if (effectProblem?.isHold)
    return unknown(effectProblem.code, plain(effectProblem.message));
  if (run?.nodesProblem)
    return unknown('NodesOutOfReach', plain(run.nodesProblem));
  const stopping = describePendingStop(observed);
  if (stopping) return unknown('Stopping', plain(stopping));
  const atGate = findGateOpenBlocker(observed) ?? describePausedAction(gates);
  const blocked = atGate
    ? plain(atGate)
    : run && (describeBlockedClaim(run) ?? describeBlockedStep(run.graph));
  if (blocked) return unknown(STEP_BLOCKED, blocked);
  const retried = run && describeRetriedStep(run.graph);
  if (retried) return unknown(STEP_RETRIED, retried);
  return unknown(phase, plain('The run has not ended'));
}

/** Reason and message of a run that completed. */
function describeCompletion(
  gates: readonly ObservedGate[],
): Pick<NewCondition, 'reason' | 'message'> {
  const reasons = listNothingFoundSummaries(gates);
  return reasons
    ? { reason: NOTHING_FOUND, message: reasons.join('\n') || 'Nothing found' }
    : { reason: 'Completed', message: 'The run completed' };
}

function buildTamperedCondition(observed: ObservedWorkload): NewCondition[] {
  const changes = listChangesAfterApproval(observed);
  const ignored = [
    ...observed.tampered,
    ...observed.gates.flatMap(gate => gate.tampered),
    ...changes
      .filter(({ what }) => what === 'steps')
      .map(
        ({ gate }) =>
          `somebody changed the steps of the run after the approval at gate ${gate.name}`,
      ),
  ].join('; ');
  const replaced = changes.find(({ what }) => what === 'outputs');
  const message = [
    replaced &&
      `An output or an answer that was approved at gate ${replaced.gate.name} has been replaced, and a later step may have used the new value`,
    ignored &&
      `These records weren't written by Backstage, so they are ignored: ${ignored}`,
  ]
    .filter(Boolean)
    .join('. ');
  if (!message) return [];
  const reason = ignored ? 'SealBroken' : 'OutputsChanged';
  return [{ type: 'GateTampered', status: 'True', reason, message }];
}

/** The message of a run that hasn't failed. */
function buildStatusMessage(
  observed: ObservedWorkload,
  snapshot: StatusSnapshot,
): RunMessage {
  const { run } = observed;
  const own = describeControllerState(observed, snapshot);
  if (own !== undefined || !run) return plain(own ?? 'Creating the Workflow');
  if (run.phase === 'Pending')
    return quote('Argo has not started the run', 'Value', run.message);
  if (run.isAwaitingStart) return plain('The run is about to start');
  if (run.suspended)
    return plain(
      'The whole run is suspended in Argo, so no further step starts',
    );
  return (
    describeBlockedStep(run.graph) ??
    describeRetriedStep(run.graph) ??
    plain('Running')
  );
}

/** What the controller has to say about the run itself and its gates. It never repeats what a step said. */
function describeControllerState(
  observed: ObservedWorkload,
  { phase, gates }: StatusSnapshot,
): string | undefined {
  const { problems } = observed;
  if (phase === 'Completed')
    return [
      describeCompletion(observed.gates).message,
      ...(observed.resultProblems ? [observed.resultProblems.message] : []),
    ].join('. ');
  if (observed.effectProblem) return observed.effectProblem.message;
  if (problems.length > 0) return formatProblems(problems);
  if (!observed.run) return findNameTakenProblem(observed)?.message;
  if (observed.run.nodesProblem) return observed.run.nodesProblem;
  const blocker =
    describeReadOnlyLeftover(observed) ??
    describePendingStop(observed) ??
    findGateOpenBlocker(observed);
  if (blocker !== undefined) return blocker;
  const messages = observed.gates.flatMap(gate => {
    const record = gates.find(({ nodeId }) => nodeId === gate.nodeId);
    return (record && describeGate(gate, record)) ?? [];
  });
  if (messages.length > 0) return messages.join('; ');
  return isStartOverdue(observed.run, observed.now)
    ? describeUnclaimedRun(observed.run)
    : undefined;
}

/** The run waits for a write that was planned before its connection became read-only. */
function describeReadOnlyLeftover({
  connection,
  run,
  stop,
}: ObservedWorkload): string | undefined {
  if (run?.isAwaitingStart) return describeReadOnly(connection, 'start');
  return stop && !run?.shutdown
    ? describeReadOnly(connection, 'decide')
    : undefined;
}

/** Says which approved action waits for an approver. */
function describePausedAction(
  gates: readonly ObservedGate[],
): string | undefined {
  const paused = gates
    .flatMap(gate => (gate.state === 'executing' ? [gate.actionRecords] : []))
    .find(actions => findCurrentAction(actions)?.state === 'waiting');
  return describeActionProgress(paused ?? []);
}

/** Why a gate can't open. */
function findGateOpenBlocker(observed: ObservedWorkload): string | undefined {
  for (const gate of observed.gates) {
    const invalid = describeInvalidProposal(observed, gate);
    if (invalid) return invalid;
    if (gate.state === 'opening' && gate.evidence && 'problem' in gate.evidence)
      return gate.evidence.problem;
  }
  return undefined;
}

/** Says what the run waits for at a gate. `record` is the gate's record in the new status. */
function describeGate(
  gate: ObservedGate,
  record: WorkloadGate,
): string | undefined {
  switch (gate.state) {
    case 'opening':
      return describeUndecidedGate(record, undefined, gate.opened?.outcome);
    case 'waiting':
      return describeUndecidedGate(record, gate.check, gate.outcome);
    case 'resolving':
      // A rejection waits only for a running action.
      return findCurrentAction(gate.actionRecords)?.state === 'running'
        ? describeActionProgress(gate.actionRecords)
        : describeUndecidedGate(record, gate.check, undefined);
    case 'executing': {
      const others = gate.otherGates
        .map(({ name }) => `gate ${name}`)
        .join(' and ');
      return (
        describeActionProgress(gate.actionRecords) ??
        (others
          ? `Gate ${record.name} is approved, and its actions also need ${others}`
          : undefined)
      );
    }
    case 'forged':
      return gate.node && record.state === 'Waiting'
        ? `Gate ${record.name} can't be approved, because the seal of its record is not valid`
        : undefined;
    case 'ended':
    case 'missing':
      return undefined;
    default:
      return assertNever(gate);
  }
}

function describeUndecidedGate(
  record: WorkloadGate,
  check: EvidenceCheck | undefined,
  outcome: GateOutcome | undefined,
): string | undefined {
  const { name, resolution } = record;
  if (record.state !== 'Waiting') return undefined;
  if (record.evidenceChanged) return describeEvidenceChange(record, check);
  if (record.problem !== undefined)
    return `Nobody can approve at the gate ${name}. ${record.problem}`;
  if (resolution) {
    const shown = toShownResolution(record, resolution);
    return describeGateEnd({
      name,
      state: shown.state,
      reason: formatResolution(shown),
    });
  }
  if (outcome?.kind !== 'waiting') return undefined;
  const problem = check?.kind === 'unreadable' ? ` (${check.problem})` : '';
  const gate = isStartGate(record.nodeId) ? 'The start gate' : `Gate ${name}`;
  return `${gate} waits for ${outcome.missing.join(' and ')}${problem}`;
}

function formatProblems(problems: readonly Problem[]) {
  return problems
    .map(({ field, message }) => (field ? `${field}: ${message}` : message))
    .join('. ');
}
