import type { CoreServices } from '../../core/wiring/createCoreServices';

export type CronSuspensionServices = Pick<
  CoreServices,
  | 'admit'
  | 'callers'
  | 'clock'
  | 'clusters'
  | 'namespacePermissions'
  | 'permissions'
  | 'sealer'
>;

/** What showing a suspension needs. */
export type SuspensionViewServices = Omit<
  CronSuspensionServices,
  'admit' | 'permissions'
>;
