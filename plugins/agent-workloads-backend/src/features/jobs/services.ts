import type { CoreServices } from '../../core/wiring/createCoreServices';

export type JobServices = Pick<
  CoreServices,
  | 'audience'
  | 'callers'
  | 'clock'
  | 'clusters'
  | 'getSecrets'
  | 'history'
  | 'jobs'
  | 'liveWorkloads'
  | 'logger'
  | 'members'
  | 'namespacePermissions'
  | 'notifications'
  | 'sealer'
>;
