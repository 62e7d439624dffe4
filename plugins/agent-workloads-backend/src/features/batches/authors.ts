import type { WorkloadRef } from '../../core/api/permissions/resource';
import type { BatchRecord, BatchStore } from './BatchStore';
import { findBatches } from './findBatches';

/** Who created this batch, and those that it was copied from. A changed command can still be mostly theirs. */
export function listBatchAuthors({
  createdBy,
  earlierAuthors = [],
}: BatchRecord): string[] {
  return [...new Set([...earlierAuthors, createdBy])];
}

export async function findWorkloadAuthors(
  store: BatchStore,
  ref: WorkloadRef,
): Promise<string[]> {
  return (await findBatches(store, ref)).flatMap(listBatchAuthors);
}
