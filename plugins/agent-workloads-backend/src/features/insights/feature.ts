import { getValidatedQuery } from '../../core/api/rest/requestParams';
import type { InsightServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { InsightStore } from './InsightStore';
import { getInsights } from './getInsights';

/** Shows what agents did in a week, what it cost, and how people decided. */
export function initInsights(
  services: InsightServices,
  extensions: ExtensionRegistry,
): void {
  const { db, logger, scheduler, settings } = services;
  const store = new InsightStore(db, settings.timeZone, logger);
  extensions.addRoutes((router, { read }) =>
    router.get(
      '/insights',
      read((req, caller) =>
        getInsights({ ...services, ...caller }, store, getValidatedQuery(req)),
      ),
    ),
  );
  extensions.addService({
    start: () =>
      scheduler.scheduleTask({
        id: 'update-insights',
        frequency: { seconds: 30 },
        timeout: { minutes: 10 },
        async fn(signal) {
          while (!signal.aborted && (await store.update()));
        },
      }),
  });
  extensions.addPruner(before => store.prune(before));
}
