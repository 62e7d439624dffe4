import {
  LABELS,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ObjectRef } from '../kube/ClusterStore';

/** The key of an object in a queue. */
export function toQueueKey({ namespace, name }: ObjectRef): string {
  return `${namespace}/${name}`;
}

export function parseQueueKey(key: string): ObjectRef {
  const [namespace = '', name = ''] = key.split('/');
  return { namespace, name };
}

/** The workload of a Workflow. */
export function getOwningWorkloadRef({
  namespace,
  labels,
}: ObjectMeta): ObjectRef | undefined {
  const name = labels?.[LABELS.workload];
  return name ? { namespace, name } : undefined;
}
