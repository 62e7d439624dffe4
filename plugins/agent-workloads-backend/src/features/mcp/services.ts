import type { LaunchServices } from '../../core/api/launch/services';
import type { ViewServices } from '../../core/api/views/services';
import type { CoreServices } from '../../core/wiring/createCoreServices';

export type McpServices = LaunchServices &
  ViewServices &
  Pick<CoreServices, 'actionsRegistry' | 'auditor'>;
