import type { CoreServices } from '../../wiring/createCoreServices';

export type EntityServices = Pick<
  CoreServices,
  | 'audience'
  | 'callers'
  | 'clock'
  | 'clusters'
  | 'getSecrets'
  | 'history'
  | 'liveSearchValues'
  | 'liveWorkloads'
  | 'namespacePermissions'
  | 'settings'
  | 'targets'
>;
