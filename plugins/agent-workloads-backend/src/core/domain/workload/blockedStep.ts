import type {
  AgentWorkloadStatus,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { INVALID_PROPOSAL_PREFIX } from './gates/invalidProposal';
import { quote, type RunMessage } from '../run/masking/RunMessage';
import type { Run } from '../run/Run';
import { getLastTry } from '../run/stepLog';
import { findLastingCause } from '../argo/pods/findLastingCause';
import { formatBlockedStep } from '../argo/pods/findPodStartProblem';

/** Reason of the condition `Succeeded` while a step of the run can't start. */
export const STEP_BLOCKED = 'StepBlocked';

const LOCK_WAIT_PATTERN = /can’t start: Waiting for .+ lock\b/;

/** The first step that can't start, or the first that needs a person. Undefined if all can start. */
export function findBlockedStep(
  steps: readonly NodeView[],
): NodeView | undefined {
  const blocked = steps.filter(step => step.blocked && isPending(step));
  return (
    blocked.find(step => findLastingCause(formatBlocker(step).message)) ??
    blocked.find(hasStartProblem) ??
    blocked[0]
  );
}

/** What the status says about {@link findBlockedStep}. */
export function describeBlockedStep(
  steps: readonly NodeView[],
): RunMessage | undefined {
  const step = findBlockedStep(steps);
  return step && formatBlocker(step);
}

/** True if a step is or was blocked, and not just queued for a lock. */
export function hasStartProblem(step: NodeView): boolean {
  return (
    Boolean(step.blocked) &&
    !LOCK_WAIT_PATTERN.test(formatBlocker(step).message)
  );
}

/** Argo starts no step until it has created the run's volume claims, and waits while a quota refuses them. */
export function describeBlockedClaim({
  phase,
  message = '',
}: Pick<Run, 'phase' | 'message'>): RunMessage | undefined {
  return phase === 'Pending' &&
    message.startsWith('Waiting for a PVC to be created')
    ? quote('Argo has not started the run', 'Value', message)
    : undefined;
}

/** Why a running run makes no progress. A lock is left out, because its holder has a status of its own. */
export function findBlockerOtherThanLock({
  conditions = [],
}: Pick<AgentWorkloadStatus, 'conditions'> = {}): string | undefined {
  const message = conditions.find(
    ({ reason }) => reason === STEP_BLOCKED,
  )?.message;
  return message && !LOCK_WAIT_PATTERN.test(message) ? message : undefined;
}

/** Why a step can't start or a gate can't open, if that won't pass by itself. */
export function findLastingBlocker({
  conditions = [],
}: Pick<AgentWorkloadStatus, 'conditions'> = {}):
  { cause: string; message: string } | undefined {
  const { message = '' } =
    conditions.find(({ reason }) => reason === STEP_BLOCKED) ?? {};
  if (message.startsWith(INVALID_PROPOSAL_PREFIX))
    return { cause: INVALID_PROPOSAL_PREFIX, message };
  // A paused action has the same reason, and a notification of its own.
  const cause = message.startsWith('Step ') && findLastingCause(message);
  return cause ? { cause, message } : undefined;
}

/** Reasons of conditions that are False before the run starts, although nothing is wrong. */
const BENIGN_REASONS = [
  'Creating',
  'Held',
  'NotAccepted',
  'Stopped',
  'ShutdownRequested',
];

/** Why the run, or a step of it, can't start. */
export function findBlockedMessage({
  conditions = [],
}: Pick<AgentWorkloadStatus, 'conditions'>): string | undefined {
  return conditions.find(
    ({ type, status, reason }) =>
      reason === STEP_BLOCKED ||
      (status === 'False' &&
        (type === 'Accepted' || type === 'WorkflowCreated') &&
        !BENIGN_REASONS.includes(reason)),
  )?.message;
}

/** A step that Argo may retry counts as running while its last try is pending. */
export function isPending(step: NodeView): boolean {
  return getLastTry(step).phase === 'Pending';
}

function formatBlocker({ displayName, blocked }: NodeView): RunMessage {
  return quote(
    `Step ${displayName} can’t start`,
    'Value',
    blocked && formatBlockedStep(blocked),
  );
}
