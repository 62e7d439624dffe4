import { ConflictError, ServiceUnavailableError } from '@backstage/errors';
import type { DecisionRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getConnection } from '../../kube/namespaces/getConnection';
import { requireNamespace } from '../../kube/namespaces/requireNamespace';
import { assertCanReadArtifacts } from '../artifacts/readArtifacts';
import { serializeSelection } from '../../domain/gate/selection';
import { describeDeniedProposal } from '../../domain/gate/evaluateGate';
import { getErrorMessage } from '../../domain/text';
import {
  MAX_SEND_BACK_ROUNDS,
  getNextRound,
} from '../../domain/workload/sentBack';
import { findSendBackProblem } from '../read/nextValues';
import type { LiveWorkload } from '../read/LiveWorkloads';
import {
  checkEvidence,
  checkRecordLimit,
  checkSelection,
} from './decisionRecord';
import { assertNotReplaced } from '../read/withReplacement';
import { assertGateIsCurrent } from './assertGateIsCurrent';
import { checkConnectedDecision } from './checkConnectedDecision';
import { readGateContext } from '../artifacts/readGateContext';
import { limitToConnection } from '../read/limitToConnection';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import { describeConnectionChange } from '../../domain/run/runKind';
import { isStartGate } from '../../domain/run/start/startGateId';
import type { DecidingContext, PendingDecision } from './PendingDecision';
import { checkAssignee, assertCanDecide } from './assertCanDecide';
import { checkProposal } from './checkProposal';

/**
 * Throws unless the decision is valid. Returns true if the action runner may need the user's
 * credentials afterwards.
 */
export async function checkDecision(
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
      await context.history.listAttemptBriefs(workload.seals.scope),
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

function assertSendBackLimit({ requests, attempt }: LiveWorkload): void {
  if (getNextRound(requests, attempt) > MAX_SEND_BACK_ROUNDS) {
    throw new ConflictError(
      `Approvers have sent this run back ${MAX_SEND_BACK_ROUNDS} times. Approve or reject`,
    );
  }
}
