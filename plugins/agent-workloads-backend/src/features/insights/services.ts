import type { CoreServices } from '../../core/wiring/createCoreServices';

export type InsightServices = Pick<
  CoreServices,
  | 'clock'
  | 'clusters'
  | 'db'
  | 'liveWorkloads'
  | 'logger'
  | 'namespacePermissions'
  | 'permissions'
  | 'scheduler'
  | 'settings'
  | 'usageStore'
>;
