import type { KubeEvent } from '../../core/domain/pods/KubeEvent';
import { inOneText } from '../../core/domain/pods/startProblem';
import { whyPending } from '../../core/domain/pods/whyPending';
import type { KubeObject, ObjectStatus } from '../../core/kube/ClusterObjects';
import { whyPodWaits } from './whyPodWaits';

/** The label selector of an object's pods. Undefined if it has none. */
export function podSelectorOf({ spec }: KubeObject): string | undefined {
  const labels = Object.entries(spec?.selector?.matchLabels ?? {});
  return labels.map(([key, value]) => `${key}=${value}`).join(',') || undefined;
}

const createdAt = ({ metadata }: KubeObject) =>
  metadata.creationTimestamp ?? '';

export const newestFirst = (objects: readonly KubeObject[]): KubeObject[] =>
  [...objects].sort((a, b) => createdAt(b).localeCompare(createdAt(a)));

/**
 * Explains from pods and events why something does not run: a container can't start or has failed, a pod can't be
 * scheduled, or a controller can't create one. Undefined if they give no reason.
 */
export function whyNotReady(
  pods: readonly KubeObject[],
  events: readonly KubeEvent[],
): string | undefined {
  // A Job starts a new pod after each failure. The newest one knows most.
  for (const { metadata, status = {} } of newestFirst(pods)) {
    const waits = whyPodWaits(status);
    const why = waits ? inOneText(waits) : lastWordsOf(status);
    if (why) return `pod ${metadata.name}: ${why}`;
  }
  const why = whyPending(events);
  return why && inOneText(why);
}

/** What the program of a failed container said last. */
function lastWordsOf(status: ObjectStatus): string | undefined {
  const { initContainerStatuses = [], containerStatuses = [] } = status;
  return [...initContainerStatuses, ...containerStatuses]
    .map(({ state }) => state?.terminated)
    .find(end => end?.exitCode !== 0 && end?.message)
    ?.message?.trim();
}
