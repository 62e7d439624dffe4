import type { WorkloadRef } from '../../core/api/permissions/resource';
import type { BatchRecord, BatchStore } from './BatchStore';
import { readBatchIdPrefix } from './defineBatch';

/** Finds a workload's batch by the workload's name, which nobody can change, unlike its label. */
export async function findBatches(
  store: BatchStore,
  { cluster, namespace, name }: WorkloadRef,
): Promise<BatchRecord[]> {
  const prefix = readBatchIdPrefix(name);
  if (prefix === undefined) return [];
  return (await store.listByIdPrefix(prefix)).filter(
    ({ launch, targets }) =>
      launch.cluster === cluster &&
      launch.namespace === namespace &&
      targets.some(target => target.name === name),
  );
}
