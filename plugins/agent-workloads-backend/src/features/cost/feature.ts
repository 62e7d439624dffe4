import type { CoreServices, ExtensionRegistry } from '../../core';
import { watchUsage } from './watchUsage';

/** Reports what model calls cost as metrics. */
export function initCost(
  { usageStore: store, clock, settings: { timeZone } }: CoreServices,
  extensions: ExtensionRegistry,
): void {
  extensions.addService({
    start: () => watchUsage({ store, timeZone, now: () => clock.now() }),
  });
}
