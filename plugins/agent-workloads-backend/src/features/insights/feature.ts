import { getValidatedQuery } from '../../core/api/rest/requestParams';
import { createFeature, type Feature } from '../../core/wiring/createFeature';
import { UsageStore } from '../cost';
import { AuthorizedInsights } from './AuthorizedInsights';
import { InsightStore } from './InsightStore';

/** Shows what agents did in a week, what it cost, and how people decided. */
export function insightsFeature(): Feature {
  return createFeature({
    deps: [
      ...(['clock', 'clusters', 'db', 'liveWorkloads', 'logger'] as const),
      ...([
        'namespacePermissions',
        'permissions',
        'scheduler',
        'settings',
      ] as const),
    ],
    init({ db, logger, scheduler, settings, ...services }, extensions) {
      const { timeZone = 'UTC' } = settings;
      const store = new InsightStore(db, timeZone, logger);
      const usage = new UsageStore(db);
      const insights = new AuthorizedInsights({
        ...services,
        store,
        usage,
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
    },
  });
}
