import { createFeature, type Feature } from '../../core/wiring/createFeature';
import { AuthorizedBatches } from './AuthorizedBatches';
import { BatchControl } from './BatchControl';
import { BatchQueue } from './BatchQueue';
import { BatchReader } from './BatchReader';
import { addBatchRoutes } from './router';
import { TargetResults } from './TargetResults';

/** Launches one pipeline for many catalog entities, a few at a time. */
export function batchesFeature(): Feature {
  return createFeature({
    deps: [
      'artifactTimeoutMs',
      'audience',
      'callers',
      'clock',
      'clusters',
      'control',
      'db',
      'execution',
      'gateSeconds',
      'getArtifactStore',
      'history',
      'launcher',
      'liveWorkloads',
      'logger',
      'namespacePermissions',
      'sealer',
    ],
    init(services, extensions) {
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
      extensions.addStartGuard(start => queue.check(start));
      extensions.addClusterController((store, wake) =>
        queue.createController(store, wake),
      );
      extensions.addPruner(before =>
        reader.store.prune(before, batch => reader.hasWorkloads(batch)),
      );
    },
  });
}
