import type { CoreServices } from '../../core/wiring/createCoreServices';

export type EmergencyStopServices = Pick<
  CoreServices,
  | 'callers'
  | 'clock'
  | 'clusterClients'
  | 'clusters'
  | 'db'
  | 'execution'
  | 'history'
  | 'liveWorkloads'
  | 'namespacePermissions'
  | 'repairs'
  | 'revocations'
  | 'stops'
>;
