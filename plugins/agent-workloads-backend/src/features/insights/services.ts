import type { RevocationServices } from '../../core/api/views/services';
import type { CoreServices } from '../../core/wiring/createCoreServices';

export type InsightServices = RevocationServices &
  Pick<
    CoreServices,
    | 'clock'
    | 'clusters'
    | 'db'
    | 'logger'
    | 'namespacePermissions'
    | 'permissions'
    | 'scheduler'
    | 'settings'
    | 'usageStore'
  >;
