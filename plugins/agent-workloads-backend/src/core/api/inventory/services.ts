import type { CoreServices } from '../../wiring/createCoreServices';

export type InventoryServices = Pick<
  CoreServices,
  | 'audience'
  | 'callers'
  | 'clock'
  | 'clusterClients'
  | 'clusters'
  | 'db'
  | 'getSecrets'
  | 'history'
  | 'liveWorkloads'
  | 'namespacePermissions'
>;
