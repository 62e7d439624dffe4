import type { Router } from 'express';
import type {
  Batch,
  BatchRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { type RouteHelpers, getValidatedQuery } from '../../core';
import type { AuthorizedBatches } from './AuthorizedBatches';
import type { BatchControl } from './BatchControl';

interface Options extends RouteHelpers {
  batches: AuthorizedBatches;
  control: BatchControl;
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

export function addBatchRoutes(
  router: Router,
  { batches, control, mutate, read, readAsUser }: Options,
): void {
  router.get(
    '/batches',
    readAsUser((req, { credentials }) =>
      batches.list(credentials.principal.userEntityRef, getValidatedQuery(req)),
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
          batches.get(await control.create(request, caller, key), caller),
        resultMeta,
        status: 201,
      };
    }),
  );

  router.get(
    '/batches/:id',
    read(({ params: { id = '' } }, caller) => batches.get(id, caller)),
  );

  router.post(
    '/batches/:id/:action',
    mutate(({ params: { id = '', action = '' } }) => ({
      eventId: 'batch-control',
      act: async caller => {
        await control.act(id, action, caller);
        return batches.get(id, caller);
      },
      resultMeta,
    })),
  );
}
