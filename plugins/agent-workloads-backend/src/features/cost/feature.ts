import { createFeature, type Feature } from '../../core/wiring/createFeature';
import type { UsageEvents } from './usage';
import { UsageCollector } from './UsageCollector';
import { UsageStore } from './UsageStore';
import { watchUsage } from './watchUsage';

/** Collects, prices and adds up what steps report about their model calls. */
export function costFeature(events: UsageEvents): Feature {
  return createFeature({
    deps: [
      'artifactTimeoutMs',
      'clock',
      'db',
      'getArtifactStore',
      'logger',
      'settings',
    ],
    init(services, extensions) {
      const store = new UsageStore(services.db);
      const collector = new UsageCollector({ ...services, store, events });
      const { clock, settings } = services;
      const { timeZone = 'UTC' } = settings;
      extensions.setUsageSource(collector);
      extensions.addService({
        start: () => watchUsage({ store, timeZone, now: () => clock.now() }),
      });
      extensions.addClusterController(({ name }, wake) =>
        collector.createRetrier(name, wake),
      );
      extensions.addPruner(before => store.prune(before));
    },
  });
}
