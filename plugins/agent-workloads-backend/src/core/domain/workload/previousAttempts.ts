import type {
  AgentWorkloadSpec,
  AgentWorkloadStatus,
  Phase,
  PreviousAttempt,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getEffectiveVotes } from '../gate/evaluateGate';
import type { WorkloadSeals } from './seals/WorkloadSeals';
import { areSpecsEquivalent } from './spec';
import { computeStanding } from './standing';

const MAX_REJECTIONS = 5;

interface ArchivedAttempt {
  attempt: number;
  ended: boolean;
  phase: Phase;
  finishedAt?: string;
  spec: AgentWorkloadSpec;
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
  const earlier = listEarlier(current, archived);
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

/**
 * The attempts that led to `current` with the same values, newest first. They end with one that completed, because that
 * put the values into effect.
 */
export function listRepeatedAttempts<T extends ArchivedAttempt>(
  current: Pick<ArchivedAttempt, 'attempt' | 'spec'>,
  archived: readonly T[],
): T[] {
  const repeated: T[] = [];
  for (const earlier of listEarlier(current.attempt, archived)) {
    if (!areSpecsEquivalent(earlier.spec, current.spec)) break;
    repeated.push(earlier);
    if (earlier.phase === 'Completed') break;
  }
  return repeated;
}

function listEarlier<T extends ArchivedAttempt>(
  current: number,
  archived: readonly T[],
): T[] {
  return archived
    .filter(({ attempt, ended }) => ended && attempt < current)
    .sort((a, b) => b.attempt - a.attempt);
}
