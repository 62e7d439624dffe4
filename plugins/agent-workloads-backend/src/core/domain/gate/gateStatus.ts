import type {
  GatePolicyReport,
  GateState,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { canonicalJson } from '../digest';
import type { EvidenceCheck } from './evidence';
import { isAtWork, notBefore, type ObservedGate } from './observedGates';
import { toSeconds } from '../time';
import type { Judgement, VerdictOutcome } from './judgeGate';
import { nothingFoundIn } from '../workload/nothingFound';
import type { Observed } from '../workload/observed';
import { MAX_GATES } from '../pipeline/walkPipeline';
import {
  resolutionText,
  withoutState,
  type RecordedResolution,
} from './resolution';
import { fit } from '../text';

/** Limit of the CRD's schema for the people in an outcome, and for the approvals that a gate can require. */
const MAX_NAMED = 10;

const STATES: Record<
  Exclude<Judgement['kind'], 'waiting'>,
  RecordedResolution['state']
> = {
  approved: 'Approved',
  rejected: 'Rejected',
  timedOut: 'TimedOut',
};

/** Builds the records of the attempt's gates from what this pass observed. */
export function gateRecords(o: Observed): WorkloadGate[] {
  return o.gates
    .flatMap(gate => {
      const record = gate.record ?? gate.opened;
      return record ? [updated(o, gate, record)] : [];
    })
    .slice(0, MAX_GATES);
}

/** Derives state and reason from the run in every pass, so a forged value does not last. */
function updated(
  o: Observed,
  gate: ObservedGate,
  record: WorkloadGate,
): WorkloadGate {
  const end = endOf(o, gate);
  if (end) {
    const { resolution, ...before } = record;
    return {
      ...before,
      // A run can be stopped between the outcome and its effect.
      ...(resolution && end.state !== 'Cancelled' && { resolution }),
      state: end.state,
      reason: fit(withoutState(end.reason), 512),
      ...(isAtWork(gate) &&
        gate.check?.kind === 'changed' && { evidenceChanged: true }),
      resolvedAt:
        (record.state === 'Approved' ? record.resolvedAt : undefined) ??
        gate.node?.finishedAt ??
        record.resolvedAt ??
        toSeconds(o.now),
    };
  }
  const {
    evidenceChanged: before,
    problem: known,
    resolution: _resolution,
    reason: _reason,
    resolvedAt: _resolvedAt,
    ...rest
  } = record;
  const { check, verdict, escalation } = gate;
  const changed = check?.kind === 'changed' || (before && !isSame(check));
  const problem = problemOf(check, known);
  const policy = reported(record.policy, verdict);
  const resolution = resolutionOf(o, gate);
  const nothingFound = nothingFoundIn(check);
  return {
    ...rest,
    state: 'Waiting',
    ...(escalation && !resolution && { escalation }),
    ...(policy && { policy }),
    ...(changed && { evidenceChanged: true }),
    ...(problem !== undefined && { problem: fit(problem, 512) }),
    ...(resolution && { resolution }),
    ...(nothingFound && {
      nothingFound: o.seals.sealNothingFound(record, nothingFound),
    }),
  };
}

/** Returns the outcome, if there is one. Withdraws an approval if the evidence changes or the run is stopped before the node ends. */
function resolutionOf(
  o: Observed,
  { record, decisions, resolution, check, judgement }: ObservedGate,
): RecordedResolution | undefined {
  if (o.stop && resolution?.state === 'Approved') return undefined;
  if (
    resolution &&
    (resolution.state !== 'Approved' || check?.kind !== 'changed')
  )
    return resolution;
  if (!record || !check || !judgement || judgement.kind === 'waiting')
    return undefined;
  return o.seals.sealResolution(record, {
    state: STATES[judgement.kind],
    by: 'by' in judgement ? judgement.by.slice(0, MAX_NAMED) : [],
    ...(judgement.comment && { comment: fit(judgement.comment, 1024) }),
    ...('sentBack' in judgement && { sentBack: true }),
    ...('selection' in judgement &&
      judgement.selection && { selection: judgement.selection }),
    ...('actionVerdicts' in judgement && {
      actionVerdicts: judgement.actionVerdicts,
    }),
    at: toSeconds(notBefore(decisions, o.now)),
  });
}

/** Why nobody can approve. An answer that is missing in this pass changes nothing. */
function problemOf(
  check: EvidenceCheck | undefined,
  known: string | undefined,
): string | undefined {
  if (check?.kind === 'invalid') return check.problem;
  return isSame(check) ? undefined : known;
}

/** A store that does not answer does not reset `evidenceChanged`. */
function isSame(check: EvidenceCheck | undefined): boolean {
  return check?.kind === 'same';
}

/**
 * Returns how a gate ended, if it did. A sealed message proves that the portal ended it. Otherwise somebody bypassed
 * the gate, or the run ended.
 */
function endOf(
  o: Observed,
  gate: ObservedGate,
): { state: GateState; reason: string } | undefined {
  const { node, ended } = gate;
  if (node?.phase !== 'Running') {
    const known = ended
      ? { state: ended.state, reason: ended.text }
      : recordedEnd(gate);
    if (known) return known;
  }
  // Before the portal runs an action, the record says for good that it is approved.
  const { resolution, check } = gate;
  const hasWork = check?.kind === 'same' && check.uses !== undefined;
  if (resolution?.state === 'Approved' && (hasWork || isAtWork(gate)))
    return { state: 'Approved', reason: resolutionText(resolution) };
  const cancelled = (reason: string) => ({
    state: 'Cancelled' as const,
    reason,
  });
  if (o.workload.metadata.deletionTimestamp)
    return cancelled('The workload was deleted');
  if (o.stage === 'lost') return cancelled('The run’s Workflow is gone');
  if (!node) return unseenEnd(o);
  if (node.phase === 'Running')
    return o.run?.ended ? cancelled('The run has ended') : undefined;
  if (node.phase === 'Succeeded' || !wasStopped(o, gate))
    return {
      state: 'Bypassed',
      reason: `The gate was ended outside the portal${
        node.message ? `: ${node.message}` : ''
      }`,
    };
  return cancelled(node.message ?? 'The run has ended');
}

/** Returns an end that an earlier pass recorded. Only a seal proves that the portal decided it. */
function recordedEnd({
  record,
  resolution,
}: ObservedGate): ReturnType<typeof endOf> {
  if (record === undefined || record.state === 'Waiting') return undefined;
  const { state, reason = state } = record;
  if (state === 'Bypassed' || state === 'Cancelled') return { state, reason };
  return resolution?.state === state
    ? { state, reason: resolutionText(resolution) }
    : undefined;
}

/** A gate with an unreadable node has not ended. The portal judges it again when the node is readable. */
function unseenEnd({ run }: Observed): ReturnType<typeof endOf> {
  const state = 'Cancelled';
  if (!run?.nodesProblem)
    return { state, reason: 'The run no longer has this gate' };
  return run.ended
    ? { state, reason: 'The run ended while its nodes were out of reach' }
    : undefined;
}

/** Argo fails waiting gates when a run is stopped or reaches its deadline. */
function wasStopped(o: Observed, { node }: ObservedGate): boolean {
  return (
    o.run?.shutdown !== undefined ||
    o.run?.ended === true ||
    /shutdown with strategy|exceeded its deadline/i.test(node?.message ?? '')
  );
}

/** Keeps the old report if the new one says the same. */
function reported(
  before: GatePolicyReport | undefined,
  outcome: VerdictOutcome | undefined,
): GatePolicyReport | undefined {
  if (!outcome) return before;
  const { report } = outcome;
  const isUnchanged =
    before && canonicalJson(saidIn(before)) === canonicalJson(saidIn(report));
  return isUnchanged ? before : report;
}

/** A report without what differs each time. */
function saidIn({
  evaluatedAt: _evaluatedAt,
  inputDigest: _inputDigest,
  decisionId: _decisionId,
  ...said
}: GatePolicyReport) {
  return said;
}
