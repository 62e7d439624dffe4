import {
  LABELS,
  type AgentWorkload,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { timeOf } from '../domain/schedule/scheduledNames';
import type { ObjectRef } from '../kube/ClusterStore';

/** No namespace contains a colon. */
const SCHEDULE = 'schedule:';

/** The key of a workload in the queue. */
export function keyOf({ namespace, name }: ObjectRef): string {
  return `${namespace}/${name}`;
}

/** The key of a schedule in the same queue. */
export function scheduleKeyOf(schedule: ObjectRef): string {
  return `${SCHEDULE}${keyOf(schedule)}`;
}

export function isSchedule(key: string): boolean {
  return key.startsWith(SCHEDULE);
}

export function refOf(key: string): ObjectRef {
  const [namespace = '', name = ''] = key.replace(SCHEDULE, '').split('/');
  return { namespace, name };
}

/** The workload of a Workflow. */
export function workloadOf({
  namespace,
  labels,
}: ObjectMeta): ObjectRef | undefined {
  const name = labels?.[LABELS.workload];
  return name ? { namespace, name } : undefined;
}

/** The schedule that launched a workload. */
export function scheduleOf(workload: AgentWorkload): ObjectRef | undefined {
  const { namespace, labels } = workload.metadata;
  const name = labels?.[LABELS.schedule];
  return name !== undefined && timeOf(name, workload) !== undefined
    ? { namespace, name }
    : undefined;
}
