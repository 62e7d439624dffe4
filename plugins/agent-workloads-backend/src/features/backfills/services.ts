import type { CoreServices } from '../../core/wiring/createCoreServices';
import type { RepairServices } from '../retry';
import type { BackfillStore } from './BackfillStore';

export type BackfillCoreServices = RepairServices &
  Pick<
    CoreServices,
    | 'callers'
    | 'clusters'
    | 'db'
    | 'execution'
    | 'history'
    | 'jobs'
    | 'liveWorkloads'
    | 'members'
    | 'namespacePermissions'
    | 'notifications'
    | 'permissions'
    | 'stops'
  >;

export type BackfillServices = BackfillCoreServices & {
  backfills: BackfillStore;
};
