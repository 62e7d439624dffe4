import type { BackfillRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parseObjectRefParams } from '../../core/api/rest/requestParams';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { BackfillStore } from './BackfillStore';
import { createBackfill } from './createBackfill';
import { createBackfillController } from './createBackfillController';
import { listBackfills } from './listBackfills';
import type { BackfillCoreServices } from './services';
import { stopBackfill } from './stopBackfill';

const PATH = '/cron-workflows/:cluster/:namespace/:name/backfills';

/** Runs CronWorkflows for past times of their schedules, through the code of Run now. */
export function initBackfills(
  core: BackfillCoreServices,
  extensions: ExtensionRegistry,
): void {
  const services = { ...core, backfills: new BackfillStore(core.db) };
  extensions.addClusterController(store =>
    createBackfillController(services, store),
  );
  extensions.addPruner(before => services.backfills.prune(before));
  extensions.addRoutes((router, { read, mutate }) => {
    router.get(
      PATH,
      read((req, caller) =>
        listBackfills({ ...services, ...caller }, parseObjectRefParams(req)),
      ),
    );
    router.post(
      PATH,
      mutate(req => {
        const { times }: BackfillRequest = req.body;
        const idempotencyKey = req.get('Idempotency-Key') ?? '';
        return {
          eventId: 'cron-workflow-backfill',
          meta: { times },
          act: caller =>
            createBackfill(
              { ...services, ...caller },
              parseObjectRefParams(req),
              { times, idempotencyKey },
            ),
          resultMeta: ({ id }) => ({ id }),
        };
      }),
    );
    router.post(
      `${PATH}/:id/stop`,
      mutate(req => ({
        eventId: 'cron-workflow-backfill-stop',
        act: caller =>
          stopBackfill(
            { ...services, ...caller },
            parseObjectRefParams(req),
            req.params.id ?? '',
          ),
        resultMeta: ({ changed }) => ({ changed }),
      })),
    );
  });
}
