import { AuthorizedBatches } from './AuthorizedBatches';
import { BatchControl } from './BatchControl';
import { BatchQueue } from './BatchQueue';
import { BatchReader } from './BatchReader';
import { addBatchRoutes } from './router';
import { TargetResults } from './TargetResults';
import type { CoreServices, ExtensionRegistry, StartLimit } from '../../core';

/** Launches one pipeline for many catalog entities, a few at a time. */
export function initBatches(
  services: CoreServices,
  extensions: ExtensionRegistry,
): StartLimit {
  const reader = new BatchReader(services);
  const results = new TargetResults(services);
  const options = { ...services, reader, results };
  const queue = new BatchQueue(options);
  extensions.addRoutes((router, helpers) =>
    addBatchRoutes(router, {
      ...helpers,
      batches: new AuthorizedBatches(options),
      control: new BatchControl(options),
    }),
  );
  extensions.addClusterController((store, wake) =>
    queue.createController(store, wake),
  );
  extensions.addPruner(before =>
    reader.store.prune(before, batch => reader.hasWorkloads(batch)),
  );
  return start => queue.check(start);
}
