import type {
  AgentWorkloadStatus,
  Phase,
  PreviousAttempt,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getEffectiveVotes } from '../gate/evaluateGate';
import type { WorkloadSeals } from './seals/WorkloadSeals';
import { computeStanding } from './standing';

const MAX_REJECTIONS = 5;

interface ArchivedAttempt {
  attempt: number;
  ended: boolean;
  phase: Phase;
  finishedAt?: string;
  status: AgentWorkloadStatus;
}

/**
 * What approvers must know of the attempts before `current`, newest first: the previous one and, since the last that
 * completed, the rejections and the latest one of each other result. Otherwise a later attempt would hide a rejection.
 */
export function summarizePreviousAttempts(
  current: number,
  archived: readonly ArchivedAttempt[],
  seals: Pick<WorkloadSeals, 'getTrustedGate'>,
): PreviousAttempt[] {
  const earlier = archived
    .filter(({ attempt, ended }) => ended && attempt < current)
    .sort((a, b) => b.attempt - a.attempt);
  const isMissing = current > 1 && earlier[0]?.attempt !== current - 1;
  const summaries: PreviousAttempt[] = isMissing
    ? [{ attempt: current - 1 }]
    : [];
  for (const { attempt, phase, finishedAt, status } of earlier) {
    const { state, standing = state } = computeStanding({ ...status, phase });
    const same = summaries.filter(summary => summary.state === standing);
    if (same.length >= (standing === 'Rejected' ? MAX_REJECTIONS : 1)) continue;
    const [veto] = (status.gates ?? [])
      .filter(gate => gate.state === 'Rejected')
      .flatMap(gate => seals.getTrustedGate(gate) ?? [])
      .flatMap(gate => getEffectiveVotes(gate).veto ?? []);
    summaries.push({
      attempt,
      state: standing,
      finishedAt,
      rejectedBy: veto?.by,
      // The page shows the feedback of Send back already.
      ...(veto?.decision === 'sendBack'
        ? { wasSentBack: true }
        : { comment: veto?.comment }),
    });
    if (phase === 'Completed') break;
  }
  return summaries;
}
