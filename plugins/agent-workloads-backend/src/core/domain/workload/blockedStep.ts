import type {
  AgentWorkloadStatus,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { INVALID_PROPOSAL_PREFIX } from './gates/invalidProposal';
import type { Run } from '../run/Run';
import { findLastingCause } from '../argo/pods/findLastingCause';
import { formatBlockedStep } from '../argo/pods/findPodStartProblem';

/** Reason of the condition `Succeeded` while a step of the run can't start. */
export const STEP_BLOCKED = 'StepBlocked';

const LOCK_WAIT_PATTERN = /can’t start: Waiting for .+ lock\b/;

/** What the status says about the first step that can't start, or the first that needs a person. Undefined if all can start. */
export function describeBlockedStep(
  steps: readonly NodeView[],
): string | undefined {
  const messages = steps.flatMap(step =>
    step.blocked && isPending(step)
      ? `${formatBlockedPrefix(step)}${formatBlockedStep(step.blocked)}`
      : [],
  );
  return (
    messages.find(findLastingCause) ??
    messages.find(message => !LOCK_WAIT_PATTERN.test(message)) ??
    messages[0]
  );
}

/** Argo starts no step until it has created the run's volume claims, and waits while a quota refuses them. */
export function describeBlockedClaim({
  phase,
  message = '',
}: Pick<Run, 'phase' | 'message'>): string | undefined {
  return phase === 'Pending' &&
    message.startsWith('Waiting for a PVC to be created')
    ? `Argo has not started the run: ${message}`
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
  | { cause: string; message: string }
  | undefined {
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

/** Adds to a step what only the status knows: the controller also reads the events of pods. */
export function withBlockedStep(
  steps: NodeView[],
  status: Pick<AgentWorkloadStatus, 'conditions'>,
): NodeView[] {
  const text = findBlockedMessage(status);
  const step = steps.find(
    candidate =>
      isPending(candidate) && text?.startsWith(formatBlockedPrefix(candidate)),
  );
  if (text === undefined || !step || step.blocked) return steps;
  const blocked = { message: text.slice(formatBlockedPrefix(step).length) };
  return steps.map(candidate =>
    candidate === step ? { ...candidate, blocked } : candidate,
  );
}

/** A step that Argo may retry counts as running while its last try is pending. */
function isPending({ phase, tries }: NodeView): boolean {
  return (tries?.at(-1)?.phase ?? phase) === 'Pending';
}

function formatBlockedPrefix({ displayName }: NodeView): string {
  return `Step ${displayName} can’t start: `;
}
