import { findPodStartProblem } from '../../../core/domain/argo/pods/findPodStartProblem';
import {
  getLastEventTime,
  type KubeEvent,
} from '../../../core/domain/argo/pods/KubeEvent';
import type { KubeObject } from '../../../core/kube/ClusterObjects';
import { findConditionWithStatus } from './findPodBlocker';

/** Not an exceeded quota or an unreachable webhook, which can pass by themselves. */
const REFUSAL_PATTERN =
  /violates PodSecurity|denied (the )?request|unable to validate against any security context constraint/;
/** Other controllers may still be preparing a new namespace. */
const GRACE_MS = 30_000;
/** An older event says nothing about a rule that was corrected since. Controllers try again, and report again. */
const RECENT_MS = 20_000;

/** A Deployment's events are on its ReplicaSet, so it has a condition instead. */
function listDeploymentFailures(
  { metadata, status = {} }: KubeObject,
  now: Date,
): string[] {
  const failure = findConditionWithStatus(status, 'ReplicaFailure', 'True');
  const progress = findConditionWithStatus(status, 'Progressing', 'True');
  const isStuck =
    status.observedGeneration === metadata.generation &&
    !status.updatedReplicas &&
    now.getTime() - Date.parse(progress?.lastUpdateTime ?? '') > GRACE_MS;
  return isStuck && failure?.message ? [failure.message] : [];
}

/** Says why admission keeps refusing an object's pods. Undefined if it doesn't, so that waiting may help. */
export function findAdmissionRefusal(
  object: KubeObject,
  {
    pods,
    warnings,
  }: { pods: readonly KubeObject[]; warnings: readonly KubeEvent[] },
  now: Date,
): string | undefined {
  const since = Math.max(
    Date.parse(object.metadata.creationTimestamp) + GRACE_MS,
    now.getTime() - RECENT_MS,
  );
  const recent = warnings
    .filter(
      event => pods.length === 0 && getLastEventTime(event).getTime() >= since,
    )
    .map(({ message = '' }) => message);
  const refusal = [...recent, ...listDeploymentFailures(object, now)].find(
    text => REFUSAL_PATTERN.test(text),
  );
  const problem = refusal && findPodStartProblem(refusal);
  return (
    problem &&
    `${problem.message}. An administrator can set what the cluster requires, such as labels, imagePullSecrets or omitUserIds, in agentWorkloads.provisioning.sharedServices[].values`
  );
}
