import { findPendingCause } from '../../../core/domain/argo/pods/findPendingCause';
import { formatBlockedStep } from '../../../core/domain/argo/pods/findPodStartProblem';
import type { KubeEvent } from '../../../core/domain/argo/pods/KubeEvent';
import type {
  KubeObject,
  ObjectStatus,
} from '../../../core/kube/ClusterObjects';
import { findPodBlocker } from './findPodBlocker';

/** The label selector of an object's pods. Undefined if it has none. */
export function getPodSelector({ spec }: KubeObject): string | undefined {
  const labels = Object.entries(spec?.selector?.matchLabels ?? {});
  return labels.map(([key, value]) => `${key}=${value}`).join(',') || undefined;
}

const createdAt = ({ metadata }: KubeObject) =>
  metadata.creationTimestamp ?? '';

export const sortObjectsNewestFirst = (
  objects: readonly KubeObject[],
): KubeObject[] =>
  [...objects].sort((a, b) => createdAt(b).localeCompare(createdAt(a)));

/**
 * Explains from pods and events why something does not run: a container can't start or has failed, a pod can't be
 * scheduled, or a controller can't create one. Undefined if they give no reason.
 */
export function diagnoseNotReady(
  pods: readonly KubeObject[],
  events: readonly KubeEvent[],
): string | undefined {
  // A Job starts a new pod after each failure. The newest one is the most informative.
  for (const { metadata, status = {} } of sortObjectsNewestFirst(pods)) {
    const blocker = findPodBlocker(status);
    const reason = blocker
      ? formatBlockedStep(blocker)
      : getTerminationMessage(status);
    if (reason) return `pod ${metadata.name}: ${reason}`;
  }
  const cause = findPendingCause(events);
  return cause && formatBlockedStep(cause);
}

/** The termination message of a failed container. */
function getTerminationMessage(status: ObjectStatus): string | undefined {
  const { initContainerStatuses = [], containerStatuses = [] } = status;
  return [...initContainerStatuses, ...containerStatuses]
    .map(({ state }) => state?.terminated)
    .find(end => end?.exitCode !== 0 && end?.message)
    ?.message?.trim();
}
