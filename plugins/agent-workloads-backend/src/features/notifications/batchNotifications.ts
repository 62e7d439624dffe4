import { computeDigest } from '../../core/domain/digest';
import type { Payload } from '../../core/wiring/NotificationSender';
import {
  isUnfinished,
  type BatchRecord,
  type TargetState,
  type TargetStatus,
} from '../batches';
import {
  buildNotificationScope,
  formatObjectiveTitle,
} from './gateNotifications';

/** In the order of the summary, whose end Backstage's list cuts off. */
const STATE_LABELS: Array<[TargetState, string]> = [
  ['Done', 'done'],
  ['Failed', 'failed'],
  ['Refused', 'refused'],
  ['Rejected', 'rejected'],
  ['Expired', 'expired'],
  ['Stopped', 'stopped'],
  ['NothingToChange', 'with nothing to change'],
  ['Unknown', 'unknown'],
  ['NotLaunched', 'not launched'],
];

/** The name under which a batch's notifications are recorded. No workload can have it. */
export const BATCH_NAME_PREFIX = 'batch:';

/** All approval notifications of a batch have one scope, so that each replaces the last. */
export function buildBatchApprovalPayload(
  batch: BatchRecord,
  options: { prefix: string; isReminder: boolean; timeLeft: string },
): Payload {
  return {
    ...buildBasePayload(batch, 'batch', options.prefix),
    topic: options.isReminder ? 'gate-reminder' : 'gate-waiting',
    severity: options.isReminder ? 'high' : 'normal',
    icon: 'help',
    // It has no count, because more gates can open after it was sent.
    description: `Changes in this batch need your approval · ${options.timeLeft}`,
  };
}

/** Undefined while the batch has work left. `content` changes with each retry. */
export function buildBatchResult(
  batch: BatchRecord,
  targets: readonly TargetStatus[],
): { content: string; payload: Payload } | undefined {
  const states = targets.map(({ state }) => state);
  if (states.some(isUnfinished)) return undefined;
  const counts = STATE_LABELS.flatMap(([state, label]) => {
    const { length } = states.filter(other => other === state);
    return length > 0 ? `${length} ${label}` : [];
  });
  const prefix = states.includes('NotLaunched')
    ? 'First run finished'
    : 'Batch finished';
  const hasProblems = states.some(state =>
    ['Failed', 'Refused', 'Expired', 'Unknown'].includes(state),
  );
  return {
    content: computeDigest(targets.map(({ attempt }) => attempt)).slice(-32),
    payload: {
      ...buildBasePayload(batch, 'batch-result', prefix),
      topic: 'run-result',
      severity: hasProblems ? 'high' : 'normal',
      description: counts.join(' · '),
    },
  };
}

function buildBasePayload(
  { id, launch }: BatchRecord,
  kind: string,
  prefix: string,
): Omit<Payload, 'topic'> {
  return {
    scope: buildNotificationScope(kind, id),
    link: `/agent-workloads/batches/${id}`,
    title: formatObjectiveTitle(prefix, launch.objective),
  };
}
