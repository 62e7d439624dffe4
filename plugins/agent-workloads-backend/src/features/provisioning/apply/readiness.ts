import type { ObjectReadiness } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatBlockedStep } from '../../../core/domain/argo/pods/findPodStartProblem';
import type { KubeObject } from '../../../core/kube/ClusterObjects';
import { findConditionWithStatus, findPodBlocker } from './findPodBlocker';

/** Whether an object is ready, by the rules of its kind. */
export type Readiness = Pick<ObjectReadiness, 'state' | 'message'>;

/** What readiness depends on. */
interface StoredObject extends Pick<KubeObject, 'kind' | 'spec' | 'status'> {
  metadata: { generation?: number; deletionTimestamp?: string };
}

const READY: Readiness = { state: 'Ready' };
const waiting = (message: string): Readiness => ({ state: 'Waiting', message });
const failed = (message: string): Readiness => ({ state: 'Failed', message });

const READINESS_BY_KIND: Record<
  string,
  ((object: StoredObject) => Readiness) | undefined
> = {
  Namespace: ({ status }) =>
    status?.phase === 'Terminating' ? waiting('is being deleted') : READY,
  Deployment: getDeploymentReadiness,
  StatefulSet: getStatefulSetReadiness,
  Job: getJobReadiness,
  PersistentVolumeClaim: getPvcReadiness,
  Pod: getPodReadiness,
};

/** Whether an object is ready. Objects of other kinds are ready once they exist. */
export function computeReadiness(object: StoredObject | undefined): Readiness {
  if (!object) return { state: 'Missing', message: 'does not exist' };
  if (object.metadata.deletionTimestamp) return waiting('is being deleted');
  // With this kstatus condition, a controller reports that waiting will not help.
  const stalled = findConditionWithStatus(
    object.status ?? {},
    'Stalled',
    'True',
  );
  if (stalled && isGenerationObserved(object))
    return failed(stalled.message ?? 'its controller has given up');
  return READINESS_BY_KIND[object.kind]?.(object) ?? READY;
}

function getDeploymentReadiness(object: StoredObject): Readiness {
  const { spec, status = {} } = object;
  const stuck = findConditionWithStatus(status, 'Progressing', 'False');
  if (stuck?.reason === 'ProgressDeadlineExceeded')
    return failed(stuck.message ?? 'did not progress in time');
  const refused = findConditionWithStatus(status, 'ReplicaFailure', 'True');
  if (refused)
    return waiting(refused.message ?? 'the cluster does not accept its pods');
  if (!isGenerationObserved(object)) return waiting('waits for its controller');
  const { replicas: wanted = 1 } = spec ?? {};
  const { replicas = 0, updatedReplicas = 0, availableReplicas = 0 } = status;
  if (updatedReplicas < wanted)
    return waiting(`${updatedReplicas} of ${wanted} replicas are up to date`);
  const old = replicas - updatedReplicas;
  if (old > 0) return waiting(`${old} old replicas are still being removed`);
  return availableReplicas < wanted
    ? waiting(`${availableReplicas} of ${wanted} replicas are available`)
    : READY;
}

function getStatefulSetReadiness(object: StoredObject): Readiness {
  const { spec, status = {} } = object;
  if (!isGenerationObserved(object)) return waiting('waits for its controller');
  const { replicas: wanted = 1 } = spec ?? {};
  const { readyReplicas = 0, updateRevision, currentRevision } = status;
  if (readyReplicas < wanted)
    return waiting(`${readyReplicas} of ${wanted} replicas are ready`);
  return updateRevision !== undefined && updateRevision !== currentRevision
    ? waiting('replicas are being updated')
    : READY;
}

function getJobReadiness({ status = {} }: StoredObject): Readiness {
  const end = findConditionWithStatus(status, 'Failed', 'True');
  if (end) return failed(end.message ?? end.reason ?? 'failed');
  if (findConditionWithStatus(status, 'Complete', 'True')) return READY;
  const { active = 0, failed: attempts = 0 } = status;
  return waiting(
    `${active > 0 ? 'runs' : 'has not started'}${
      attempts > 0 ? `, failed ${attempts} times` : ''
    }`,
  );
}

function getPvcReadiness({ status }: StoredObject): Readiness {
  if (status?.phase === 'Bound') return READY;
  return status?.phase === 'Lost'
    ? failed('its volume is lost')
    : waiting('has no volume yet');
}

function getPodReadiness({ status = {} }: StoredObject): Readiness {
  const { phase = 'Pending', message = 'its containers failed' } = status;
  if (phase === 'Failed') return failed(message);
  if (phase === 'Succeeded' || findConditionWithStatus(status, 'Ready', 'True'))
    return READY;
  const blocker = findPodBlocker(status);
  return waiting(blocker ? formatBlockedStep(blocker) : `is ${phase}`);
}

/** A status that is older than the spec says nothing about it. */
function isGenerationObserved({ metadata, status }: StoredObject): boolean {
  return (status?.observedGeneration ?? 0) >= (metadata.generation ?? 0);
}
