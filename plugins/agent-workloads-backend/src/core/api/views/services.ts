import type { ReadServices } from '../read/services';
import type { CoreServices } from '../../wiring/createCoreServices';

export type ViewServices = ReadServices &
  Pick<
    CoreServices,
    | 'approverValidator'
    | 'audience'
    | 'callers'
    | 'clock'
    | 'liveSearchValues'
    | 'repairs'
    | 'replacementSources'
    | 'settings'
    | 'usage'
  >;
