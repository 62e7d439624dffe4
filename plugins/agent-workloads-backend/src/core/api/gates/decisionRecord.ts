import type {
  AgentWorkload,
  DecisionRequest,
  GateDecision,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError, InputError } from '@backstage/errors';
import { canonicalJson, computeDigest } from '../../domain/digest';
import {
  MAX_COMMENT_BYTES,
  MAX_FEEDBACK_BYTES,
} from '../../domain/gate/commentLimits';
import { serializeSelection } from '../../domain/gate/selection';
import { getShownDigest, isSameEvidence } from '../../domain/gate/seenVerdicts';
import type { RunKind } from '../../domain/run/runKind';

const ID_LENGTH = 32;

/** Limits for one selection and for all at a gate, in bytes. The cluster stores at most 1.5 MiB for a workload. */
const MAX_SELECTION_BYTES = 8 * 1024;
const MAX_TOTAL_SELECTION_BYTES = 64 * 1024;

/**
 * Each kind of decision is accepted only while the workload has fewer records than this. The CRD's
 * schema allows 32.
 */
const RECORD_LIMITS: Record<DecisionRequest['decision'], number> = {
  claim: 16,
  release: 16,
  withdraw: 20,
  approve: 30,
  sendBack: 32,
  reject: 32,
};

/** A long comment is also in the gate's outcome and in a run request. Up to four such texts take the room of these records. */
const RECORDS_FOR_LONG_COMMENTS = 3;

/** Returns the same id for the same user, gate and key, so that a repeated request is the same decision. */
export function computeDecisionId(
  user: string,
  gate: Pick<WorkloadGate, 'workflowUid' | 'nodeId'>,
  idempotencyKey: string,
): string {
  const { workflowUid, nodeId } = gate;
  return computeDigest({ user, workflowUid, nodeId, idempotencyKey }).slice(
    'sha256:'.length,
    'sha256:'.length + ID_LENGTH,
  );
}

/** Where the user decided is not part of the decision, and the record has the gate's own digest. */
type UserDecisionField = Exclude<
  keyof DecisionRequest,
  'onPage' | 'evidenceDigest'
>;

/** The part of a decision's record that the person chose. */
export function toDecisionFields({
  decision,
  comment,
  selection = {},
  assignee,
}: DecisionRequest): Pick<GateDecision, UserDecisionField> {
  return {
    decision,
    comment: comment?.trim() || undefined,
    selection: serializeSelection(selection),
    assignee: decision === 'claim' ? assignee : undefined,
  } satisfies Record<UserDecisionField, unknown>;
}

/** Throws if the comment is too long, or if a rejection has none. */
export function checkComment(request: DecisionRequest): void {
  const { comment } = toDecisionFields(request);
  if (!comment) {
    if (request.decision === 'reject') {
      throw new InputError('To reject, add a comment that explains why');
    }
    if (request.decision === 'sendBack') {
      throw new InputError(
        'To send back, add a comment that says what should change',
      );
    }
    return;
  }
  const bytes = Buffer.byteLength(comment, 'utf8');
  const limit =
    request.decision === 'sendBack' ? MAX_FEEDBACK_BYTES : MAX_COMMENT_BYTES;
  if (bytes > limit) {
    throw new InputError(
      `The comment has ${bytes} bytes. At most ${MAX_FEEDBACK_BYTES} are allowed to send back, and ${MAX_COMMENT_BYTES} for other decisions`,
    );
  }
}

function hasLongComment({
  comment = '',
}: Pick<GateDecision, 'comment'>): boolean {
  return Buffer.byteLength(comment.trim(), 'utf8') > MAX_COMMENT_BYTES;
}

/** Returns the recorded decision if the repeated request says the same. Throws a conflict if not. */
export function checkIdempotentRetry(
  recorded: GateDecision,
  request: DecisionRequest,
): GateDecision {
  const repeated = { ...recorded, ...toDecisionFields(request) };
  if (
    canonicalJson(repeated) !== canonicalJson(recorded) ||
    !isSameEvidence(request.evidenceDigest, recorded.evidenceDigest)
  ) {
    throw new ConflictError(
      'This Idempotency-Key belongs to another decision, which still counts. Use a new key',
    );
  }
  return recorded;
}

/** Checks the size of a selection. Only approving and sending back a proposal can have one. */
export function checkSelection(
  gate: WorkloadGate,
  { decision, selection = {} }: DecisionRequest,
  kind: RunKind,
): void {
  const text = serializeSelection(selection);
  if (text === undefined) return;
  if (decision !== 'approve' && decision !== 'sendBack') {
    throw new InputError('Only approve and sendBack can have a selection');
  }
  if (!gate.proposalDigest && kind.hasProposals) {
    throw new InputError(
      'You can change a proposal only if the agent wrote it to a file. Approve or reject all of it',
    );
  }
  const bytes = Buffer.byteLength(text, 'utf8');
  if (bytes > MAX_SELECTION_BYTES) {
    throw new InputError(
      `Your changes have ${bytes} bytes. At most ${MAX_SELECTION_BYTES} are allowed. Reject, and ask for a smaller proposal`,
    );
  }
  const all = (gate.decisions ?? [])
    .map(record => record.selection ?? '')
    .join('');
  if (Buffer.byteLength(all, 'utf8') + bytes > MAX_TOTAL_SELECTION_BYTES) {
    throw new InputError(
      'The approvers of this gate have changed too much. Confirm the last selection, or reject',
    );
  }
}

/**
 * Reserves room for the decisions that close a gate, because a workload can hold only a fixed
 * number of records.
 */
export function checkRecordLimit(
  { status }: Pick<AgentWorkload, 'status'>,
  request: DecisionRequest,
): void {
  const records = (status?.gates ?? []).flatMap(gate => gate.decisions ?? []);
  const feedbacks = (status?.runRequests ?? []).map(({ feedback }) => ({
    comment: feedback,
  }));
  const reserved = [request, ...records, ...feedbacks].some(hasLongComment)
    ? RECORDS_FOR_LONG_COMMENTS
    : 0;
  if (records.length + reserved >= RECORD_LIMITS[request.decision]) {
    throw new ConflictError(
      `This run has ${records.length} records of decisions, so it has no room for this one. Reject, or stop the run`,
    );
  }
  if (hasLongComment(request) && records.some(hasLongComment)) {
    throw new ConflictError(
      `This attempt was already sent back with a long comment, so yours can have at most ${MAX_COMMENT_BYTES} bytes. Shorten it, or keep it for the next attempt`,
    );
  }
}

/** A decision counts only for the evidence that the person saw, and an approval only for the verdicts. */
export function checkEvidence(
  gate: WorkloadGate,
  request: DecisionRequest,
): void {
  if (!isSameEvidence(request.evidenceDigest, getShownDigest(gate))) {
    throw new ConflictError(
      'The evidence has changed since you loaded it. Reload the page and review it again',
    );
  }
  if (
    request.decision === 'approve' &&
    request.evidenceDigest !== getShownDigest(gate)
  ) {
    throw new ConflictError(
      gate.revision
        ? `The gate has changed since you loaded it. ${gate.revision.changes[0]} Review it again`
        : 'Which actions need approval has changed since you loaded the gate, for example because a daily limit was reached. Load it again, and review the flagged actions',
    );
  }
  if (gate.problem && request.decision === 'approve') {
    throw new ConflictError(`Nobody can approve at this gate. ${gate.problem}`);
  }
  if (gate.evidenceChanged && request.decision === 'approve') {
    throw new ConflictError(
      'The evidence changed after the gate opened, so you can only reject',
    );
  }
}
