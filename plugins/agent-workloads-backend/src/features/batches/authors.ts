import type { WorkloadRef } from '../../core/api/permissions/resource';
import type { BatchRecord, BatchStore } from './BatchStore';
import { findBatches } from './findBatches';

/** Who created this batch, and those that it was copied from. A changed command can still be mostly theirs. */
export async function listBatchAuthors(
  store: BatchStore,
  { createdBy, earlierAuthors, ancestors = [] }: BatchRecord,
): Promise<string[]> {
  const earlier =
    earlierAuthors ??
    (await Promise.all(ancestors.map(id => store.get(id)))).flatMap(
      ancestor => ancestor?.createdBy ?? [],
    );
  return [...new Set([...earlier, createdBy])];
}

export async function findWorkloadAuthors(
  store: BatchStore,
  ref: WorkloadRef,
): Promise<string[]> {
  const batches = await findBatches(store, ref);
  const authors = await Promise.all(
    batches.map(batch => listBatchAuthors(store, batch)),
  );
  return authors.flat();
}
