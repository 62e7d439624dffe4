import {
  ConflictError,
  InputError,
  NotAllowedError,
  NotFoundError,
  ServiceUnavailableError,
} from '@backstage/errors';
import {
  agentWorkloadArtifactReadPermission,
  type DecisionRequest,
  type GateDecision,
  type Selection,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getConnection } from '../../kube/namespaces/getConnection';
import { requireNamespace } from '../../kube/namespaces/requireNamespace';
import {
  assertCanReadArtifacts,
  getRunFiles,
  type ReadContext,
} from '../artifacts/readArtifacts';
import { getSeenVerdicts } from '../../domain/gate/seenVerdicts';
import {
  findSelectionProblem,
  serializeSelection,
} from '../../domain/gate/selection';
import {
  describeMembership,
  listRequiredMemberships,
} from '../../domain/gate/requirements';
import { listUsersToConfirm } from '../../domain/gate/authors';
import { describeDeniedProposal } from '../../domain/gate/evaluateGate';
import { hasBackendActions } from '../../domain/actions/actionDescriptors';
import { findEditProblem } from '../../domain/actions/checkInput';
import {
  listStartedEarlyActions,
  isChangedBySelection,
  type ActionRecord,
} from '../../domain/actions/actionRecords';
import { findRequiredActionProblem } from '../../domain/contract/requiredActions';
import { REQUEST_LOST_MESSAGE } from '../../domain/gate/restore/lostActions';
import { findBoundFileProblem } from '../../storage/runFiles/boundFiles';
import { getErrorMessage, truncate } from '../../domain/text';
import type { ApproverCredentials } from '../../execution/ApproverCredentials';
import { toGateKey } from '../../storage/ActionStore';
import {
  MAX_SEND_BACK_ROUNDS,
  getNextRound,
} from '../../domain/workload/sentBack';
import { includesRef } from '../permissions/refs';
import type { WorkloadRef } from '../permissions/resource';
import {
  assertInteractive,
  assertMembershipKnown,
  assertPerson,
  VIEW_PERMISSIONS,
  type CallerWith,
  type Person,
} from '../callers/CallerResolver';
import { findSendBackProblem } from '../read/nextValues';
import { hasCreatedRun } from '../read/lookUpCreator';
import { findAuthors } from '../callers/findAuthors';
import type { LiveWorkload } from '../read/LiveWorkloads';
import {
  checkComment,
  checkEvidence,
  checkIdempotentRetry,
  checkRecordLimit,
  checkSelection,
  computeDecisionId,
  explainRefusedComment,
  toDecisionFields,
} from './decisionRecord';
import {
  getViewerPermissions,
  mayWithdraw,
  RUN_STOPPING_DENIAL,
  type Viewer,
  type ViewerPermissions,
} from '../callers/viewer';
import { assertNotReplaced } from '../read/withReplacement';
import { assertAdmitted } from '../../admission/admission';
import { toStopTarget } from '../../domain/workload/storedStops';
import {
  getCurrentApprovers,
  getNextRecordTime,
} from '../../domain/gate/deadlines';
import { retryOnConflict } from '../../runtime/retryOnConflict';
import type { CoreServices } from '../../wiring/createCoreServices';
import { getDecisionDigest, isSuperseded } from '../../domain/gate/revision';
import { assertGateIsCurrent } from './assertGateIsCurrent';
import { checkConnectedDecision } from './checkConnectedDecision';
import { readGateContext } from '../artifacts/readGateContext';
import { limitToConnection } from '../read/limitToConnection';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import { describeConnectionChange } from '../../domain/run/runKind';
import { isStartGate } from '../../domain/run/start/startGateId';

/** The reconciler writes the status often. More conflicts in a row have another cause. */
const MAX_TRIES = 6;

/** Only the routes that decide and continue get the approvers' credentials. */
export type DecidingContext = ReadContext & {
  approverCredentials: ApproverCredentials;
};

/** A gate, and the person who decides there. */
interface PendingDecision {
  workload: LiveWorkload;
  gate: WorkloadGate;
  viewer: Viewer & Person;
  caller: CallerWith<'artifacts'>;
  now: Date;
}

/** Identifies a gate of a workload's current attempt. */
export interface GateRef extends WorkloadRef {
  nodeId: string;
}

/** The decisions that lead to more work. */
const OPERATIONS: Partial<
  Record<DecisionRequest['decision'], 'approve' | 'runAgain'>
> = { approve: 'approve', sendBack: 'runAgain' };

const PERMISSIONS = {
  ...VIEW_PERMISSIONS,
  artifacts: agentWorkloadArtifactReadPermission,
};

/**
 * Appends a person's sealed decision to the gate, with optimistic locking. The reconciler decides whether and when the
 * run resumes. If repeated with the same key, returns the recorded one. Rejects with NotAllowedError
 * if this person may not decide here, with ConflictError if nobody can any more or the evidence differs.
 */
export async function decideGate(
  context: DecidingContext,
  ref: GateRef,
  { idempotencyKey, ...request }: DecisionRequest & { idempotencyKey: string },
): Promise<GateDecision> {
  const { liveWorkloads, callers, clock, approverCredentials } = context;
  const caller = await callers.resolve(context.credentials, PERMISSIONS, {
    fresh: true,
  });
  const person = assertPerson(caller, 'Only users can approve or reject');
  if (person.actor) {
    throw new NotAllowedError(
      `Only users can approve or reject. ${person.actor} can't decide on behalf of ${person.userEntityRef}`,
    );
  }
  assertInteractive(person, 'decide at a gate');
  checkComment(request);
  return retryOnConflict(MAX_TRIES, async () => {
    const workload = await liveWorkloads.readUncached(ref, caller);
    const gate = getTrustedGate(workload, ref);
    const id = computeDecisionId(person.userEntityRef, gate, idempotencyKey);
    const recorded = gate.decisions?.find(decision => decision.id === id);
    if (recorded) {
      if (
        isSuperseded(gate, recorded) &&
        request.evidenceDigest !== recorded.evidenceDigest
      )
        throw new ConflictError(
          'This Idempotency-Key belongs to your approval from before the gate changed. Use a new key',
        );
      const same = checkIdempotentRetry(recorded, request);
      return async () => same;
    }
    const permitted = caller.decidable.includes(workload.resource);
    const authors = await findAuthors(context, workload);
    if (
      request.decision === 'approve' &&
      (await hasCreatedRun(context, workload, person.userEntityRef))
    )
      authors.push(person.userEntityRef);
    const viewer = { ...person, permitted, authors };
    const pending = { workload, gate, viewer, caller, now: clock.now() };
    const needsCredentials = await checkDecision(context, pending, request);
    const doubt =
      request.decision === 'approve' &&
      (await isAuthorUnconfirmed(context, pending));
    const operation = OPERATIONS[request.decision];
    const target = toStopTarget(ref.cluster, workload.workload);
    if (operation) await assertAdmitted(context.admit, { operation, target });
    const decision = buildSealedDecision(pending, request, {
      id,
      ...(doubt && { doubt }),
    });
    return async () => {
      await workload.store
        .appendDecision(workload.stored, gate, decision)
        .catch(error => {
          throw explainRefusedComment(error, decision);
        });
      const { credentials } = context;
      if (needsCredentials)
        approverCredentials.set(toGateKey(gate), {
          user: decision.by,
          credentials,
        });
      if (['reject', 'sendBack'].includes(request.decision))
        approverCredentials.delete(toGateKey(gate));
      return decision;
    };
  });
}

/**
 * Throws unless the decision is valid. Returns true if the action runner may need the user's
 * credentials afterwards.
 */
async function checkDecision(
  context: DecidingContext,
  pending: PendingDecision,
  request: DecisionRequest,
): Promise<boolean> {
  const { workload, gate } = pending;
  const { store, resource } = workload;
  const operation = isStartGate(gate.nodeId) ? 'start' : 'decide';
  requireNamespace(store, resource.namespace, 'write', { operation });
  const connection = getConnection(store, resource.namespace);
  checkRecordLimit(workload.stored, request);
  if (request.decision === 'claim' && request.assignee) {
    await checkAssignee(context, pending, request.assignee);
  }
  assertCanDecide(pending, request);
  if (request.decision === 'sendBack') {
    assertSendBackLimit(workload);
    await assertNotReplaced(context, workload.stored);
  }
  checkEvidence(gate, request);
  const { kind } = workload;
  const change = describeConnectionChange({ kind, connection });
  if (change && ['approve', 'sendBack'].includes(request.decision))
    throw new ConflictError(change);
  if (!kind.hasProposals) {
    if (request.decision === 'approve')
      await assertCanSeeContext(context, pending, connection);
    checkConnectedDecision(workload, connection, gate, request);
  }
  if (kind.asksAgain && connection)
    await assertGateIsCurrent(context, { ...pending, connection }, request);
  if (request.decision === 'sendBack') {
    const problem = findSendBackProblem(
      workload,
      await context.history.listAttempts(workload.seals.scope),
    );
    if (problem) throw new ConflictError(problem);
  }
  checkSelection(gate, request, kind);
  // The vote would approve no action, and would count once the denial is lifted.
  if (request.decision === 'approve' && gate.policy?.verdict === 'deny')
    throw new ConflictError(
      `You can't approve until the policy allows it, but you can reject. ${describeDeniedProposal(
        gate.policy,
      )}`,
    );
  if (request.decision === 'approve')
    return checkProposal(context, pending, request);
  if (serializeSelection(request.selection ?? {}) !== undefined)
    await checkProposal(context, pending, request);
  return false;
}

/** True if the gate needs a second approval, because the catalog lacks the requester or an author, or is unavailable. */
async function isAuthorUnconfirmed(
  { members, settings }: DecidingContext,
  { workload, gate, viewer }: PendingDecision,
): Promise<boolean> {
  const users = listUsersToConfirm(
    gate.terms,
    viewer.authors,
    workload.connection?.unknownRequester ?? settings.unknownRequester,
  );
  const gone = await members.listMissing(users, true).catch(() => users);
  return gone.length > 0;
}

/** The controller only lists a gate's files, so it doesn't notice a store that refuses to read them. */
async function assertCanSeeContext(
  context: DecidingContext,
  { workload, gate, caller }: PendingDecision,
  connection: Connection | undefined,
): Promise<void> {
  assertCanReadArtifacts(caller.artifacts, workload.resource);
  const attempt = await context.attempts.getLive(workload, gate.attempt);
  try {
    if (attempt)
      await readGateContext(
        context,
        limitToConnection(attempt, connection),
        gate,
      );
  } catch (error) {
    throw new ServiceUnavailableError(
      `Nobody can approve while the gate's files can't be read: ${getErrorMessage(
        error,
      )}`,
    );
  }
}

/** A gate can only be assigned to a user who may decide it. */
async function checkAssignee(
  services: CoreServices,
  { gate, viewer: { authors } }: PendingDecision,
  assignee: string,
): Promise<void> {
  const { clock, members } = services;
  const ownershipEntityRefs = await members
    .getOwnershipRefs(assignee, { fresh: true })
    .catch(() => {
      throw new ServiceUnavailableError(
        `The catalog is unavailable, so it is unknown whether ${assignee} can decide at this gate. Try again in a moment`,
      );
    });
  if (!ownershipEntityRefs) {
    throw new InputError(`The catalog has no user ${assignee}`);
  }
  const viewer = {
    userEntityRef: assignee,
    ownershipEntityRefs,
    permitted: true,
    authors,
  };
  const { mayDecide, reason } = getViewerPermissions(gate, viewer, clock.now());
  if (!mayDecide) {
    throw new InputError(`${assignee} can't decide at this gate: ${reason}`);
  }
}

/**
 * Ensures that the acting step gets only a selection that fits the proposal, and every answer
 * that the agent needs. Returns true if the backend runs actions itself.
 */
async function checkProposal(
  context: DecidingContext,
  { workload, gate, caller }: PendingDecision,
  { decision, selection = {} }: DecisionRequest,
): Promise<boolean> {
  if (!gate.proposalDigest) return false;
  assertCanReadArtifacts(caller.artifacts, workload.resource);
  const attempt = await context.attempts.getLive(workload, gate.attempt);
  const files = attempt && getRunFiles(context, attempt);
  const { proposal, descriptors, actionRecords } =
    (await files?.loadDossier(gate)) ?? {};
  // The restore marker misses a loss of only the last seconds, and then nothing else would repair or end this gate.
  const wakeController = () =>
    context.execution.wakeUps.add('workload', {
      ...workload.stored.metadata,
      cluster: workload.store.name,
    });
  if (!proposal && (await files?.isRequestLost())) {
    await wakeController();
    throw new NotFoundError(REQUEST_LOST_MESSAGE);
  }
  if (!files || !proposal)
    throw new NotFoundError(
      `The proposal of attempt ${gate.attempt} is no longer available. Its file in the S3 bucket was changed or deleted`,
    );
  const unseen =
    decision === 'approve' &&
    (await findBoundFileProblem(
      files,
      gate.nodeId,
      proposal,
      context.signal,
    ).catch(error => {
      throw new ServiceUnavailableError(
        `Nobody can approve while an evidence file can't be read: ${getErrorMessage(
          error,
        )}`,
      );
    }));
  if (unseen) throw new ConflictError(unseen);
  const isEdited = Object.keys(selection.edited ?? {}).length > 0;
  if (
    isEdited &&
    hasBackendActions(proposal) &&
    !descriptors &&
    !gate.problem
  ) {
    await wakeController();
    throw new ServiceUnavailableError(
      "Your edits can't be checked yet, because the backend is reloading this gate's actions after a database restore. Try again in a minute",
    );
  }
  assertEarlyActionsUnchanged(actionRecords, selection);
  // Whoever sends a proposal back need not answer its questions.
  const questions = proposal.questions?.filter(
    ({ id }) =>
      decision === 'approve' || Object.hasOwn(selection.answers ?? {}, id),
  );
  const verdicts = gate.policy?.actionVerdicts;
  // Send back runs nothing, so it can ask for any change.
  const required =
    decision === 'approve'
      ? (await files.getRequestContent())?.requiredActions
      : undefined;
  const problem =
    findRequiredActionProblem(proposal, required, selection) ??
    findSelectionProblem({ ...proposal, questions }, verdicts, selection) ??
    (descriptors && findEditProblem(proposal, descriptors, selection));
  if (problem) {
    throw new InputError(problem);
  }
  return descriptors !== undefined;
}

function getTrustedGate(workload: LiveWorkload, ref: GateRef): WorkloadGate {
  const snapshot = workload
    .gates()
    .find(({ gate }) => gate.nodeId === ref.nodeId);
  if (!snapshot) {
    throw new NotFoundError(
      `The run ${ref.name} has no gate ${ref.nodeId} in its current attempt`,
    );
  }
  if (!snapshot.trusted) {
    throw new ConflictError(
      "This gate's record was changed outside Backstage, or its integrity key was removed, so it can't be approved or rejected. Launch a new run",
    );
  }
  return snapshot.trusted;
}

function assertCanDecide(
  { workload, gate, viewer, now }: PendingDecision,
  { decision }: DecisionRequest,
): void {
  if (decision === 'withdraw') {
    if (workload.stopping || !mayWithdraw(gate, viewer, now)) {
      throw new ConflictError('You have no approval to withdraw');
    }
    return;
  }
  const permissions = workload.stopping
    ? RUN_STOPPING_DENIAL
    : getViewerPermissions(gate, viewer, now);
  if (permissions.code === 'not-approver')
    assertMembershipKnown(viewer, getCurrentApprovers(gate));
  if (!permissions.mayDecide) {
    throw toDenialError(permissions);
  }
  // An approval is sealed with its groups, and can't be given a second time.
  if (decision === 'approve')
    for (const refs of listRequiredMemberships(gate.terms))
      assertMembershipKnown(viewer, refs);
}

/** A conflict, because the action may have begun after the person opened the page. */
function assertEarlyActionsUnchanged(
  actionRecords: readonly ActionRecord[] | undefined,
  selection: Selection,
): void {
  const item = listStartedEarlyActions(actionRecords).find(record =>
    isChangedBySelection(selection, record),
  );
  if (item) {
    throw new ConflictError(
      `“${truncate(
        item.action.title,
        120,
      )}” was auto-approved and has already started, so it can't be excluded or edited. Reload the page to review the other actions`,
    );
  }
}

function assertSendBackLimit({ requests, attempt }: LiveWorkload): void {
  if (getNextRound(requests, attempt) > MAX_SEND_BACK_ROUNDS) {
    throw new ConflictError(
      `Approvers have sent this run back ${MAX_SEND_BACK_ROUNDS} times. Approve or reject`,
    );
  }
}

function buildSealedDecision(
  { workload, gate, viewer, now }: PendingDecision,
  request: DecisionRequest,
  fields: Pick<GateDecision, 'id' | 'doubt'>,
): GateDecision {
  return workload.seals.sealDecision(gate, {
    ...toDecisionFields(request),
    ...fields,
    by: viewer.userEntityRef,
    ...describeMembership(gate.terms, ref =>
      includesRef([viewer.userEntityRef, ...viewer.ownershipEntityRefs], ref),
    ),
    evidenceDigest: getDecisionDigest(gate),
    // The person does not expect the denied actions to run, and has not reviewed the allowed ones.
    actionVerdicts: getSeenVerdicts(gate),
    at: getNextRecordTime(gate.decisions ?? [], now).toISOString(),
  });
}

/** If the gate's state prevents the decision, it is a conflict. If the person may not decide, it is forbidden. */
function toDenialError({ code, reason }: ViewerPermissions): Error {
  return code && ['resolved', 'expired', 'already-decided'].includes(code)
    ? new ConflictError(reason)
    : new NotAllowedError(reason);
}
