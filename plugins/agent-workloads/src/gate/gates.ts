import {
  gateEndText,
  type GateView,
  type NodeView,
  type Phase,
  type WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WaitingGate } from '../list/GateChip';
import type { Text } from '../shared/hooks/useText';

/** The gate to show: the requested one, or else a waiting one, or else the newest. */
export function chooseGate(
  gates: readonly GateView[],
  nodeId: string | null | undefined,
): GateView | undefined {
  return (
    gates.find(gate => gate.nodeId === nodeId) ??
    gates.find(gate => gate.state === 'Waiting' && gate.viewer.mayDecide) ??
    gates.find(gate => gate.state === 'Waiting') ??
    gates[0]
  );
}

/** The gate with the least time left, of all that wait for this user. */
export function findNextGate(
  workloads: readonly WorkloadSummary[],
  decided: { uid: string; nodeId: string },
): { workload: WorkloadSummary; gate: WaitingGate } | undefined {
  return workloads
    .flatMap(workload => workload.gates.map(gate => ({ workload, gate })))
    .filter(
      ({ workload, gate }) =>
        gate.waitingForMe &&
        (workload.uid !== decided.uid || gate.nodeId !== decided.nodeId),
    )
    .sort(
      (a, b) => Date.parse(a.gate.deadline) - Date.parse(b.gate.deadline),
    )[0];
}

/** What to call a gate in a heading or a row. */
export function formatGateLabel(
  t: Text,
  {
    name,
    title,
    beforeStart,
  }: Pick<GateView, 'name' | 'title' | 'beforeStart'>,
): string {
  return beforeStart
    ? t('gate.start.title')
    : t('workload.banner.gate', { gate: title ?? name });
}

/** A decision about the proposal. */
export type Vote = 'approve' | 'reject' | 'sendBack';

/** What a run does after a decision of a person. */
export function getDecisionEffect(
  decision: Vote,
  gate: Pick<GateView, 'state' | 'missing' | 'viewer'>,
  phase: Phase,
):
  | 'recorded'
  | 'needsMore'
  | 'triesAgain'
  | 'waits'
  | 'goesOn'
  | 'complete'
  | 'ended' {
  if (gate.state === 'Waiting') {
    // While `mayDecide` is true, the page has not yet loaded the effect of the decision.
    const needsMore =
      decision === 'approve' &&
      !gate.viewer.mayDecide &&
      gate.missing.length > 0;
    return needsMore ? 'needsMore' : 'recorded';
  }
  if (decision === 'sendBack') {
    return 'triesAgain';
  }
  switch (phase) {
    case 'Suspended':
      return 'waits';
    case 'Completed':
      return 'complete';
    case 'Pending':
    case 'Running':
      return 'goesOn';
    default:
      return 'ended';
  }
}

/** Numbers that steps report as outputs. */
export type PageCounts = {
  pagesTotal?: string;
  pagesFailed?: string;
};

const OUTPUTS = {
  pagesTotal: 'pages_total',
  pagesFailed: 'pages_failed',
} as const;

/** Reads the facts from the outputs of the steps. The last step with an output wins. */
export function readPageCounts(nodes: readonly NodeView[]): PageCounts {
  const outputs = new Map(
    nodes
      .flatMap(node => node.outputs ?? [])
      .map(({ name, value }) => [name, value]),
  );
  return {
    pagesTotal: outputs.get(OUTPUTS.pagesTotal),
    pagesFailed: outputs.get(OUTPUTS.pagesFailed),
  };
}

/** Size of a comment. Its limit is in bytes. */
export function getByteLength(text: string): number {
  return new TextEncoder().encode(text).length;
}

const MAX_COMMENT_BYTES = 1024;
const MAX_FEEDBACK_BYTES = 8 * 1024;

/** Why the comment is not valid for this decision. */
export function getCommentProblem(
  decision: Vote,
  comment: string,
): 'required' | 'tooLong' | undefined {
  const limit =
    decision === 'sendBack' ? MAX_FEEDBACK_BYTES : MAX_COMMENT_BYTES;
  if (getByteLength(comment) > limit) {
    return 'tooLong';
  }
  return decision !== 'approve' && comment.trim() === ''
    ? 'required'
    : undefined;
}

/** True if a gate is from before the retry that began its attempt, so that the earlier attempt has its decisions. */
export function isInherited(
  {
    connection,
    startedAt = '',
  }: Pick<WorkloadSummary, 'connection' | 'startedAt'>,
  { state, openedAt, outcome, decisions, beforeStart }: GateView,
): boolean {
  return (
    connection !== undefined &&
    !beforeStart &&
    state !== 'Waiting' &&
    !outcome &&
    decisions.length === 0 &&
    Date.parse(openedAt) < Date.parse(startedAt)
  );
}

/** How a gate ended. `QuotingText` shows names and local times in it. */
export function formatGateEnd(gate: GateView): string {
  // The list of decisions has the comment of each approver.
  const outcome =
    (gate.outcome?.state === 'Approved' ||
      gate.outcome?.state === 'Answered') &&
    gate.decisions.length > 0
      ? { ...gate.outcome, comment: undefined }
      : gate.outcome;
  return gateEndText({ ...gate, outcome }, { person: String, time: String });
}
