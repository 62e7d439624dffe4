import type { CleanupServices } from '../cleanup';
import type { CoreServices } from '../../core/wiring/createCoreServices';

export type ExternalRunServices = CleanupServices &
  Pick<CoreServices, 'catalog'>;
