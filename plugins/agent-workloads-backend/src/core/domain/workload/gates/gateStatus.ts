import type {
  GatePolicyReport,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { canonicalJson } from '../../digest';
import type { EvidenceCheck } from '../../gate/evidence';
import { toKubeTimestamp } from '../../time';
import type {
  GateOutcome,
  PolicyEvaluationResult,
} from '../../gate/evaluateGate';
import { getEmptyProposalSummary } from '../nothingFound';
import type { ObservedWorkload } from '../observed';
import { MAX_GATES } from '../../pipeline/walkPipeline';
import {
  stripTimedOutPrefix,
  type RecordedResolution,
} from '../../gate/resolution';
import {
  MAX_COMMENT_BYTES,
  MAX_FEEDBACK_BYTES,
} from '../../gate/commentLimits';
import { truncate } from '../../text';
import {
  getResolution,
  isOpenGate,
  type ObservedGate,
  type WaitingGate,
} from '../../gate/gateStates';
import { getNextRecordTime } from '../../gate/deadlines';
import { computeOutputDigests } from '../../gate/outputDigests';
import { withAllowedBefore } from '../../gate/seenVerdicts';
import { findTerminalState } from './findTerminalState';

/** Limit of the CRD's schema for the approvers in an outcome, and for the approvals that a gate can require. */
const MAX_RECORDED_APPROVERS = 10;

const STATE_BY_OUTCOME: Record<
  Exclude<GateOutcome['kind'], 'waiting'>,
  RecordedResolution['state']
> = {
  approved: 'Approved',
  rejected: 'Rejected',
  timedOut: 'TimedOut',
};

/** Builds the records of the attempt's gates from the observed state. */
export function buildGateRecords(observed: ObservedWorkload): WorkloadGate[] {
  return observed.gates
    .flatMap(gate => {
      const record =
        gate.state === 'opening' ? gate.opened?.record : gate.record;
      if (!record) return [];
      return {
        ...updateGateRecord(observed, gate, record),
        ...(gate.state !== 'opening' && gate.frozen),
      };
    })
    .slice(0, observed.kind.enforcesLimits ? MAX_GATES : undefined);
}

/** Derives state and reason from the run in every reconcile, so a forged value does not last. */
function updateGateRecord(
  observed: ObservedWorkload,
  gate: ObservedGate,
  record: WorkloadGate,
): WorkloadGate {
  const end = findTerminalState(observed, gate);
  if (end) {
    const { resolution, ...before } = record;
    // A run can be stopped or resumed between the outcome and its effect.
    const isOvertaken =
      end.state === 'Cancelled' ||
      (observed.kind.allowsArgoCommands && end.state === 'Bypassed');
    const hasChanged =
      gate.state === 'executing'
        ? gate.check?.kind === 'changed'
        : gate.state === 'ended' && gate.outputsChanged;
    return {
      ...before,
      ...(resolution && !isOvertaken && { resolution }),
      state: end.state,
      reason: truncate(stripTimedOutPrefix(end.reason), 512),
      ...(hasChanged && { evidenceChanged: true }),
      resolvedAt:
        end.at ??
        (record.state === 'Approved' ? record.resolvedAt : undefined) ??
        (gate.state === 'missing' ? undefined : gate.node?.finishedAt) ??
        record.resolvedAt ??
        toKubeTimestamp(observed.now),
    };
  }
  const {
    evidenceChanged: wasChanged,
    problem: previousProblem,
    resolution: _resolution,
    approvedOutputs: _approvedOutputs,
    reason: _reason,
    resolvedAt: _resolvedAt,
    extension,
    ...rest
  } = record;
  const check = isOpenGate(gate) ? gate.check : undefined;
  const verdict = gate.state === 'waiting' ? gate.verdict : undefined;
  const escalation = 'escalation' in gate ? gate.escalation : undefined;
  // An unavailable artifact store does not reset the `EvidenceChanged` condition.
  const changed =
    check?.kind === 'changed' || (wasChanged && check?.kind !== 'same');
  const problem = getEvidenceProblem(check, previousProblem);
  const policy = mergePolicyReport(record, verdict);
  const resolution = computeResolution(observed, gate);
  const approvedOutputs =
    resolution && recordApprovedOutputs(observed, gate, resolution);
  const nothingFound = getEmptyProposalSummary(check, observed.usage);
  return {
    ...rest,
    state: 'Waiting',
    // An escalation has its own deadline, so it replaces an extension.
    ...(escalation && !resolution
      ? { escalation }
      : extension && { extension }),
    ...(policy && { policy }),
    ...(changed && { evidenceChanged: true }),
    ...(problem !== undefined && { problem: truncate(problem, 512) }),
    ...(resolution && { resolution }),
    ...(approvedOutputs && { approvedOutputs }),
    ...(nothingFound && {
      nothingFound: observed.seals.sealNothingFound(record, nothingFound),
    }),
  };
}

/** Returns the outcome, if there is one. Withdraws an approval if the evidence changes or the run is stopped before the node ends. */
function computeResolution(
  observed: ObservedWorkload,
  gate: ObservedGate,
): RecordedResolution | undefined {
  if (gate.state === 'waiting') return sealOutcome(observed, gate);
  const resolution = getResolution(gate);
  const isWithdrawn =
    observed.stop || (isOpenGate(gate) && gate.check?.kind === 'changed');
  return isWithdrawn && resolution?.state === 'Approved'
    ? undefined
    : resolution;
}

function sealOutcome(
  observed: ObservedWorkload,
  { record, decisions, check, outcome }: WaitingGate,
): RecordedResolution | undefined {
  if (!check || !outcome || outcome.kind === 'waiting') return undefined;
  const limit = 'sentBack' in outcome ? MAX_FEEDBACK_BYTES : MAX_COMMENT_BYTES;
  return observed.seals.sealResolution(record, {
    state: STATE_BY_OUTCOME[outcome.kind],
    by: 'by' in outcome ? outcome.by.slice(0, MAX_RECORDED_APPROVERS) : [],
    ...(outcome.comment && { comment: truncate(outcome.comment, limit) }),
    ...('sentBack' in outcome && { sentBack: true }),
    ...('selection' in outcome &&
      outcome.selection && { selection: outcome.selection }),
    ...('actionVerdicts' in outcome && {
      actionVerdicts: outcome.actionVerdicts,
    }),
    at: toKubeTimestamp(getNextRecordTime(decisions, observed.now)),
  });
}

/**
 * Takes the digests once, from the version of the run whose evidence led to the approval. An environment needs none,
 * because its steps have no token.
 */
function recordApprovedOutputs(
  { run, seals, kind }: ObservedWorkload,
  gate: ObservedGate,
  resolution: RecordedResolution,
): WorkloadGate['approvedOutputs'] {
  if (!kind.usesConnection || resolution.state !== 'Approved') return undefined;
  if (gate.state === 'opening') return undefined;
  if (gate.state !== 'waiting') return gate.record.approvedOutputs;
  const digests = run && computeOutputDigests(run, gate.record, resolution);
  return digests
    ? seals.sealApprovedOutputs(gate.record, resolution, digests)
    : undefined;
}

/** Why nobody can approve. Keeps the previous problem if this reconcile could not check the evidence. */
function getEvidenceProblem(
  check: EvidenceCheck | undefined,
  known: string | undefined,
): string | undefined {
  if (check?.kind === 'invalid') return check.problem;
  return check?.kind === 'same' ? undefined : known;
}

/** Keeps the old report if the new one says the same. */
function mergePolicyReport(
  record: WorkloadGate,
  outcome: PolicyEvaluationResult | undefined,
): GatePolicyReport | undefined {
  const { policy: before } = record;
  if (!outcome) return before;
  const report = withAllowedBefore(record, outcome.report);
  const isUnchanged =
    before &&
    canonicalJson(omitVolatileFields(before)) ===
      canonicalJson(omitVolatileFields(report));
  return isUnchanged ? before : report;
}

/** A report without the fields that change with every evaluation. */
function omitVolatileFields({
  evaluatedAt: _evaluatedAt,
  inputDigest: _inputDigest,
  decisionId: _decisionId,
  ...stableFields
}: GatePolicyReport) {
  return stableFields;
}
