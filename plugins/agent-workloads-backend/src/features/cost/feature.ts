import type { CostServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { watchUsage } from './watchUsage';

/** Reports what model calls cost as metrics. */
export function initCost(
  { usageStore: store, clock, settings: { timeZone } }: CostServices,
  extensions: ExtensionRegistry,
): void {
  extensions.addService({
    start: () => watchUsage({ store, timeZone, now: () => clock.now() }),
  });
}
