import {
  ConflictError,
  NotAllowedError,
  NotFoundError,
} from '@backstage/errors';
import {
  agentWorkloadArtifactReadPermission,
  type DecisionRequest,
  type GateDecision,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getSeenVerdicts } from '../../domain/gate/seenVerdicts';
import { describeMembership } from '../../domain/gate/requirements';
import { listUsersToConfirm } from '../../domain/gate/authors';
import { toGateKey } from '../../storage/ActionStore';
import { includesRef } from '../permissions/refs';
import {
  assertInteractive,
  assertPerson,
  VIEW_PERMISSIONS,
} from '../callers/CallerResolver';
import { hasCreatedRun } from '../read/lookUpCreator';
import { findAuthors } from '../callers/findAuthors';
import type { LiveWorkload } from '../read/LiveWorkloads';
import {
  checkComment,
  checkIdempotentRetry,
  computeDecisionId,
  toDecisionFields,
} from './decisionRecord';
import { assertAdmitted } from '../../admission/admission';
import { toStopTarget } from '../../domain/workload/storedStops';
import { getNextRecordTime } from '../../domain/gate/deadlines';
import { retryOnConflict } from '../../runtime/retryOnConflict';
import { getDecisionDigest, isSuperseded } from '../../domain/gate/revision';
import type {
  DecidingContext,
  PendingDecision,
  GateRef,
} from './PendingDecision';
import { checkDecision } from './checkDecision';

/** The reconciler writes the status often. More conflicts in a row have another cause. */
const MAX_TRIES = 6;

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
      await workload.store.appendDecision(workload.stored, gate, decision);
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
