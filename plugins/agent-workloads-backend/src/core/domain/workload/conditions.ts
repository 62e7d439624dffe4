import type { WorkloadCondition } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { truncate } from '../text';

type ConditionType = WorkloadCondition['type'];

/** A condition of a workload, or of another resource with types of its own. */
type Condition<T extends string> = Omit<WorkloadCondition, 'type'> & {
  type: T;
};

/** A condition as computed by one reconcile, without its transition time and generation. */
export type NewCondition<T extends string = ConditionType> = Pick<
  Condition<T>,
  'type' | 'status' | 'reason' | 'message'
>;

/** Replaces one condition. Its transition time changes only if its status does. */
export function withCondition<T extends string>(
  all: readonly Condition<T>[],
  condition: NewCondition<T>,
  at: { generation: number | undefined; now: string },
): Condition<T>[] {
  const before = all.find(other => other.type === condition.type);
  const lastTransitionTime =
    before?.status === condition.status ? before.lastTransitionTime : at.now;
  const next: Condition<T> = {
    ...condition,
    message: truncate(condition.message, 1024),
    lastTransitionTime,
    ...(at.generation !== undefined && { observedGeneration: at.generation }),
  };
  return [...all.filter(other => other.type !== condition.type), next].sort(
    (a, b) => a.type.localeCompare(b.type),
  );
}
