import type { CoreServices } from '../../core/wiring/createCoreServices';

export type NotificationServices = Pick<
  CoreServices,
  | 'artifactStores'
  | 'artifactTimeoutMs'
  | 'callers'
  | 'clock'
  | 'clusters'
  | 'db'
  | 'execution'
  | 'history'
  | 'jobs'
  | 'liveWorkloads'
  | 'logger'
  | 'members'
  | 'namespacePermissions'
  | 'notifications'
  | 'sealer'
  | 'settings'
>;
