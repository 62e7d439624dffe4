import type { RevokeServices } from '../../core/api/control/services';
import type { CoreServices } from '../../core/wiring/createCoreServices';

export type EmergencyStopServices = RevokeServices &
  Pick<
    CoreServices,
    | 'callers'
    | 'clusterClients'
    | 'clusters'
    | 'db'
    | 'liveWorkloads'
    | 'namespacePermissions'
    | 'repairs'
    | 'stops'
  >;
