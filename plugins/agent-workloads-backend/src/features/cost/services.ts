import type { CoreServices } from '../../core/wiring/createCoreServices';

export type CostServices = Pick<
  CoreServices,
  'clock' | 'settings' | 'usageStore'
>;
