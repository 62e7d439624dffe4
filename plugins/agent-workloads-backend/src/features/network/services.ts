import type { CoreServices } from '../../core/wiring/createCoreServices';

export type NetworkServices = Pick<
  CoreServices,
  | 'admit'
  | 'artifactStores'
  | 'clock'
  | 'clusterClients'
  | 'clusters'
  | 'config'
  | 'logger'
  | 'namespacePermissions'
  | 'notifications'
  | 'scheduler'
  | 'sealer'
  | 'trials'
>;
