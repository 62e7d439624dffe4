import {
  getValidatedQuery,
  type CoreServices,
  type ExtensionRegistry,
} from '../../core';
import { AuthorizedInsights } from './AuthorizedInsights';
import { InsightStore } from './InsightStore';

/** Shows what agents did in a week, what it cost, and how people decided. */
export function initInsights(
  services: CoreServices,
  extensions: ExtensionRegistry,
): void {
  const { db, logger, scheduler, settings } = services;
  const { timeZone } = settings;
  const store = new InsightStore(db, timeZone, logger);
  const insights = new AuthorizedInsights({
    ...services,
    store,
    usage: services.usageStore,
    timeZone,
  });
  extensions.addRoutes((router, { read }) =>
    router.get(
      '/insights',
      read((req, caller) => insights.get(getValidatedQuery(req), caller)),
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
