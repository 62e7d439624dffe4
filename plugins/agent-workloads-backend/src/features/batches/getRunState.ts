import type { BatchTarget } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkloadSnapshot } from '../../core/api/read/WorkloadSnapshot';
import { CATALOG_UNAVAILABLE } from '../../core/reconciler/resolveTarget';
import type { TargetRecord } from './BatchStore';

export type TargetState = BatchTarget['state'];

export interface RunState {
  state: TargetState;
  /** The current attempt, or the next one if it has been requested. */
  attempt: number;
  message?: string;
}

const STATES: Partial<Record<string, TargetState>> = {
  Suspended: 'Waiting',
  Completed: 'Done',
  NothingFound: 'NothingToChange',
  // An approved action failed, or the steps did something that nobody approved.
  Differs: 'Failed',
  Failed: 'Failed',
  Rejected: 'Rejected',
  Expired: 'Expired',
  Stopped: 'Stopped',
};

export function isUnfinished(state: TargetState): boolean {
  return state === 'Queued' || state === 'Running' || state === 'Waiting';
}

/** The state of a target that has a workload, live or archived. */
export function getRunState(
  { requested, stoppedAttempt = 0 }: TargetRecord,
  run: WorkloadSnapshot,
): RunState {
  const { standing = run.state, status, archived } = run;
  const attempt = archived
    ? run.attempt
    : Math.max(run.nextAttempt ?? run.attempt, requested?.attempt ?? 0);
  const isCurrent = attempt === run.attempt;
  const message = isCurrent ? status.message : undefined;
  if (isCurrent && run.state !== 'Pending') {
    // A gate that is decided, also by the policy, stays suspended for a moment.
    const isDecided =
      standing === 'Suspended' &&
      run.openGates.every(({ trusted }) => trusted?.resolution);
    const state = isDecided ? 'Running' : (STATES[standing] ?? 'Running');
    return isUnfinished(state) && run.stopping && attempt <= stoppedAttempt
      ? { state: 'Stopped', attempt, message: 'The run is being stopped' }
      : { state, attempt, message };
  }
  if (attempt <= stoppedAttempt || (isCurrent && run.stopping))
    return { state: 'Stopped', attempt, message: 'Stopped before it started' };
  const isInvalid = status.conditions?.some(
    condition =>
      condition.type === 'Accepted' &&
      condition.status === 'False' &&
      condition.reason !== CATALOG_UNAVAILABLE,
  );
  const state = isCurrent && isInvalid ? 'Failed' : 'Queued';
  return { state, attempt, message };
}
