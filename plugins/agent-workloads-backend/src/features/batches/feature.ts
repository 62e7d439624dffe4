import type { Router } from 'express';
import type {
  Batch,
  BatchRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findWorkloadAuthors } from './authors';
import { findBatches } from './findBatches';
import { BatchQueue } from './BatchQueue';
import { BatchReader } from './BatchReader';
import { findRelatedWorkloads } from './relatedWorkloads';
import { TargetResults } from './TargetResults';
import type { StartLimit } from '../../core/admission/admission';
import type { RouteHelpers } from '../../core/api/rest/handlers';
import { getValidatedQuery } from '../../core/api/rest/requestParams';
import type { BatchServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { type BatchContext, listBatches, getBatch } from './queries';
import { controlBatch, runTargets } from './commands';
import { createBatch } from './createBatch';

/** Launches one pipeline for many catalog entities, a few at a time. */
export function initBatches(
  services: BatchServices,
  extensions: ExtensionRegistry,
): StartLimit {
  const reader = new BatchReader(services);
  const results = new TargetResults(services);
  const options = { ...services, reader, results };
  const queue = new BatchQueue(options);
  extensions.addRoutes((router, helpers) =>
    addBatchRoutes(options, router, helpers),
  );
  extensions.addClusterController((store, wake) =>
    queue.createController(store, wake),
  );
  extensions.addAuthorSource(ref => findWorkloadAuthors(reader.store, ref));
  extensions.addDefaultsSource(async ref => {
    const [batch] = await findBatches(reader.store, ref);
    return batch?.defaults ?? [];
  });
  extensions.addReplacementSource(workload => reader.findReplacement(workload));
  extensions.addRelatedWorkloadSource(workload =>
    findRelatedWorkloads(reader, workload),
  );
  extensions.addPruner(before => reader.prune(before));
  return start => queue.check(start);
}

/** One audit event covers many workloads, so it lists them. */
const resultMeta = ({ id, targets }: Batch) => ({
  id,
  targets: targets.map(({ entityRef, workload, state }) => ({
    entityRef,
    workload,
    state,
  })),
});

function addBatchRoutes(
  services: Omit<BatchContext, 'credentials'>,
  router: Router,
  { mutate, read, readAsUser }: RouteHelpers,
): void {
  const as = <T>(caller: T) => ({ ...services, ...caller });
  router.get(
    '/batches',
    readAsUser((req, caller) =>
      listBatches(as(caller), getValidatedQuery(req)),
    ),
  );

  router.post(
    '/batches',
    mutate(req => {
      const request: BatchRequest = req.body;
      const { cluster, namespace, pipeline } = request.launch;
      const key = req.get('Idempotency-Key');
      return {
        eventId: 'batch-create',
        meta: { cluster, namespace, pipeline: pipeline.name },
        act: async caller =>
          getBatch(as(caller), await createBatch(as(caller), request, key)),
        resultMeta,
        status: 201,
      };
    }),
  );

  router.get(
    '/batches/:id',
    read(({ params: { id = '' } }, caller) => getBatch(as(caller), id)),
  );

  router.post(
    '/batches/:id/targets/run',
    mutate(({ params: { id = '' }, body }) => ({
      eventId: 'batch-control',
      meta: { action: 'run', requested: body.targets },
      act: async caller => {
        await runTargets(as(caller), id, body.targets);
        return getBatch(as(caller), id);
      },
      resultMeta,
    })),
  );

  router.post(
    '/batches/:id/:action',
    mutate(({ params: { id = '', action = '' } }) => ({
      eventId: 'batch-control',
      act: async caller => {
        await controlBatch(as(caller), id, action);
        return getBatch(as(caller), id);
      },
      resultMeta,
    })),
  );
}
