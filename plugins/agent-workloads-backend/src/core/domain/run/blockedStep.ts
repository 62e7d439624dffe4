import type {
  AgentWorkloadStatus,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatBlockedStep } from '../pods/findPodStartProblem';

/** Reason of the condition `Succeeded` while a step of the run can't start. */
export const STEP_BLOCKED = 'StepBlocked';

/** What the status says about the first step that can't start. Undefined if all can. */
export function describeBlockedStep(
  steps: readonly NodeView[],
): string | undefined {
  const step = steps.find(
    candidate => candidate.blocked && isPending(candidate),
  );
  return (
    step?.blocked &&
    `${formatBlockedPrefix(step)}${formatBlockedStep(step.blocked)}`
  );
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
