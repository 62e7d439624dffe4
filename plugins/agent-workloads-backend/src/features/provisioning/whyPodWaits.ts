import type { BlockedStep } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { textOf } from '../../core/domain/pods/KubeEvent';
import { startProblem } from '../../core/domain/pods/startProblem';
import type {
  Condition,
  ContainerStatus,
  ObjectStatus,
} from '../../core/kube/ClusterObjects';

/** The condition of a type, if it has this value. */
export function conditionOf(
  { conditions = [] }: ObjectStatus,
  type: string,
  value: string,
): Condition | undefined {
  return conditions.find(
    condition => condition.type === type && condition.status === value,
  );
}

/** Why a pod does not start, by its status. Undefined if the status gives no reason. */
export function whyPodWaits(status: ObjectStatus): BlockedStep | undefined {
  const { initContainerStatuses = [], containerStatuses = [] } = status;
  const unplaced = conditionOf(status, 'PodScheduled', 'False');
  return [
    ...[...initContainerStatuses, ...containerStatuses].map(waitingText),
    unplaced ? textOf(unplaced) : '',
  ]
    .map(startProblem)
    .find(Boolean);
}

/** What a waiting container says. Its last words before it ended say more. */
function waitingText({ state, lastState }: ContainerStatus): string {
  const { reason, message } = state?.waiting ?? {};
  const lastWords = lastState?.terminated?.message;
  return reason ? textOf({ reason, message: lastWords || message }) : '';
}
