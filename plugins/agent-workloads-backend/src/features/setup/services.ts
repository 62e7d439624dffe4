import type { CoreServices } from '../../core/wiring/createCoreServices';

export type SetupServices = Pick<
  CoreServices,
  | 'approvalsConfig'
  | 'artifactStores'
  | 'auth'
  | 'callers'
  | 'catalog'
  | 'clock'
  | 'clusterClients'
  | 'clusters'
  | 'config'
  | 'db'
  | 'discovery'
  | 'execution'
  | 'history'
  | 'logger'
  | 'members'
  | 'namespacePermissions'
  | 'policy'
  | 'policyHealth'
  | 'policyHolds'
  | 'roles'
  | 'sealer'
  | 'settings'
  | 'stops'
  | 'trials'
>;
