import type {
  AgentWorkloadStatus,
  AttemptSummary,
  Phase,
  PreviousAttempt,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getEffectiveVotes } from '../gate/evaluateGate';
import { getShownGateState } from '../gate/shownState';
import type { WorkloadSeals } from './seals/WorkloadSeals';
import { computeStanding } from './standing';

const MAX_REJECTIONS = 5;

const getResult = ({ state, standing }: AttemptSummary) => standing ?? state;

interface ArchivedAttempt {
  attempt: number;
  ended: boolean;
  phase: Phase;
  finishedAt?: string;
  status: AgentWorkloadStatus;
}

/**
 * The attempts before `current` that approvers must know of, newest first: the previous one and, since the last that
 * completed, the rejections and the latest one of each other result. Otherwise a later attempt would hide a rejection.
 */
export function selectPreviousAttempts<
  T extends AttemptSummary & { ended: boolean },
>(current: number, archived: readonly T[]): T[] {
  const earlier = archived
    .filter(({ attempt, ended }) => ended && attempt < current)
    .sort((a, b) => b.attempt - a.attempt);
  const selected: T[] = [];
  for (const each of earlier) {
    const result = getResult(each);
    const same = selected.filter(other => getResult(other) === result);
    if (same.length >= (result === 'Rejected' ? MAX_REJECTIONS : 1)) continue;
    selected.push(each);
    if (each.phase === 'Completed') break;
  }
  return selected;
}

/** How the attempts of `selectPreviousAttempts` ended. `archived` needs no others. */
export function summarizePreviousAttempts(
  current: number,
  archived: readonly ArchivedAttempt[],
  seals: Pick<WorkloadSeals, 'getTrustedGate'>,
): PreviousAttempt[] {
  const selected = selectPreviousAttempts(
    current,
    archived.map(each => ({
      ...each,
      ...computeStanding({ ...each.status, phase: each.phase }),
    })),
  );
  const summaries = selected.map((each): PreviousAttempt => {
    const rejected = (each.status.gates ?? [])
      .filter(gate => gate.state === 'Rejected')
      .flatMap(gate => seals.getTrustedGate(gate) ?? []);
    const [veto] = rejected.flatMap(gate => getEffectiveVotes(gate).veto ?? []);
    return {
      attempt: each.attempt,
      state: getResult(each),
      finishedAt: each.finishedAt,
      rejectedBy: veto?.by,
      // The page shows the feedback of Send back already.
      ...(rejected.some(gate => getShownGateState(gate) === 'SentBack')
        ? { wasSentBack: true }
        : { comment: veto?.comment }),
    };
  });
  const isMissing = current > 1 && selected[0]?.attempt !== current - 1;
  return isMissing ? [{ attempt: current - 1 }, ...summaries] : summaries;
}
