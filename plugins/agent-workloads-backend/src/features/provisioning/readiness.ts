import type { ObjectReadiness } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { inOneText } from '../../core/domain/pods/startProblem';
import type { KubeObject } from '../../core/kube/ClusterObjects';
import { conditionOf, whyPodWaits } from './whyPodWaits';

/** Whether an object is ready, by the rules of its kind. */
export type Readiness = Pick<ObjectReadiness, 'state' | 'message'>;

/** What readiness depends on. */
interface StoredObject extends Pick<KubeObject, 'kind' | 'spec' | 'status'> {
  metadata: { generation?: number; deletionTimestamp?: string };
}

const READY: Readiness = { state: 'Ready' };
const waiting = (message: string): Readiness => ({ state: 'Waiting', message });
const failed = (message: string): Readiness => ({ state: 'Failed', message });

const KINDS: Record<string, ((object: StoredObject) => Readiness) | undefined> =
  {
    Namespace: ({ status }) =>
      status?.phase === 'Terminating' ? waiting('is being deleted') : READY,
    Deployment: deployment,
    StatefulSet: statefulSet,
    Job: job,
    PersistentVolumeClaim: claim,
    Pod: pod,
  };

/** Whether an object is ready. Objects of other kinds are ready once they exist. */
export function readinessOf(object: StoredObject | undefined): Readiness {
  if (!object) return { state: 'Missing', message: 'does not exist' };
  if (object.metadata.deletionTimestamp) return waiting('is being deleted');
  // With this condition of kstatus, a controller says that waiting does not help.
  const stalled = conditionOf(object.status ?? {}, 'Stalled', 'True');
  if (stalled && isObserved(object))
    return failed(stalled.message ?? 'its controller has given up');
  return KINDS[object.kind]?.(object) ?? READY;
}

function deployment(object: StoredObject): Readiness {
  const { spec, status = {} } = object;
  const stuck = conditionOf(status, 'Progressing', 'False');
  if (stuck?.reason === 'ProgressDeadlineExceeded')
    return failed(stuck.message ?? 'did not progress in time');
  const refused = conditionOf(status, 'ReplicaFailure', 'True');
  if (refused)
    return waiting(refused.message ?? 'the cluster does not accept its pods');
  if (!isObserved(object)) return waiting('waits for its controller');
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

function statefulSet(object: StoredObject): Readiness {
  const { spec, status = {} } = object;
  if (!isObserved(object)) return waiting('waits for its controller');
  const { replicas: wanted = 1 } = spec ?? {};
  const { readyReplicas = 0, updateRevision, currentRevision } = status;
  if (readyReplicas < wanted)
    return waiting(`${readyReplicas} of ${wanted} replicas are ready`);
  return updateRevision !== undefined && updateRevision !== currentRevision
    ? waiting('replicas are being updated')
    : READY;
}

function job({ status = {} }: StoredObject): Readiness {
  const end = conditionOf(status, 'Failed', 'True');
  if (end) return failed(end.message ?? end.reason ?? 'failed');
  if (conditionOf(status, 'Complete', 'True')) return READY;
  const { active = 0, failed: attempts = 0 } = status;
  return waiting(
    `${active > 0 ? 'runs' : 'has not started'}${
      attempts > 0 ? `, failed ${attempts} times` : ''
    }`,
  );
}

function claim({ status }: StoredObject): Readiness {
  if (status?.phase === 'Bound') return READY;
  return status?.phase === 'Lost'
    ? failed('its volume is lost')
    : waiting('has no volume yet');
}

function pod({ status = {} }: StoredObject): Readiness {
  const { phase = 'Pending', message = 'its containers failed' } = status;
  if (phase === 'Failed') return failed(message);
  if (phase === 'Succeeded' || conditionOf(status, 'Ready', 'True'))
    return READY;
  const why = whyPodWaits(status);
  return waiting(why ? inOneText(why) : `is ${phase}`);
}

/** A status that is older than the spec says nothing about it. */
function isObserved({ metadata, status }: StoredObject): boolean {
  return (status?.observedGeneration ?? 0) >= (metadata.generation ?? 0);
}
