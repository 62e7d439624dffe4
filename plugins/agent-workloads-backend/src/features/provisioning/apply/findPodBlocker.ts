import type { BlockedStep } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findPodStartProblem } from '../../../core/domain/argo/pods/findPodStartProblem';
import { formatRawEvent } from '../../../core/domain/argo/pods/KubeEvent';
import type {
  Condition,
  ContainerStatus,
  ObjectStatus,
} from '../../../core/kube/ClusterObjects';

/** The condition of a type, if it has this value. */
export function findConditionWithStatus(
  { conditions = [] }: ObjectStatus,
  type: string,
  value: string,
): Condition | undefined {
  return conditions.find(
    condition => condition.type === type && condition.status === value,
  );
}

/** Why a pod does not start, by its status. Undefined if the status gives no reason. */
export function findPodBlocker(status: ObjectStatus): BlockedStep | undefined {
  const { initContainerStatuses = [], containerStatuses = [] } = status;
  const unscheduled = findConditionWithStatus(status, 'PodScheduled', 'False');
  return [
    ...[...initContainerStatuses, ...containerStatuses].map(
      formatWaitingReason,
    ),
    unscheduled ? formatRawEvent(unscheduled) : '',
  ]
    .map(findPodStartProblem)
    .find(Boolean);
}

/** True if the node can't pull an image of the pod. */
export function isPullFailing(status: ObjectStatus): boolean {
  const { initContainerStatuses = [], containerStatuses = [] } = status;
  return [...initContainerStatuses, ...containerStatuses].some(({ state }) =>
    ['ErrImagePull', 'ImagePullBackOff'].includes(state?.waiting?.reason ?? ''),
  );
}

/** Why a container is waiting. Prefers its last termination message, which is more informative. */
function formatWaitingReason({ state, lastState }: ContainerStatus): string {
  const { reason, message } = state?.waiting ?? {};
  const terminationMessage = lastState?.terminated?.message;
  return reason
    ? formatRawEvent({ reason, message: terminationMessage || message })
    : '';
}
