import type { RevocationServices } from '../views/services';
import type { CoreServices } from '../../wiring/createCoreServices';

export type EntityServices = RevocationServices &
  Pick<
    CoreServices,
    | 'audience'
    | 'callers'
    | 'clock'
    | 'clusters'
    | 'getSecrets'
    | 'liveSearchValues'
    | 'namespacePermissions'
    | 'settings'
    | 'targets'
  >;
