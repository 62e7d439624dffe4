import type { EntityServices } from '../entities/services';
import type { GateServices } from '../gates/services';
import type { InventoryServices } from '../inventory/services';
import type { LaunchServices } from '../launch/services';
import type { CoreServices } from '../../wiring/createCoreServices';

export type RestServices = EntityServices &
  GateServices &
  InventoryServices &
  LaunchServices &
  Pick<
    CoreServices,
    | 'config'
    | 'db'
    | 'environmentSources'
    | 'healthChecks'
    | 'httpAuth'
    | 'newNamespaces'
    | 'policyHealth'
    | 'writeReceipts'
  >;
