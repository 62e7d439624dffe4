import type { ReadServices } from '../read/services';
import type { CoreServices } from '../../wiring/createCoreServices';

export type RevocationServices = Pick<
  CoreServices,
  | 'attempts'
  | 'execution'
  | 'getArtifactStore'
  | 'history'
  | 'liveWorkloads'
  | 'revocations'
>;

export type ViewServices = ReadServices &
  RevocationServices &
  Pick<
    CoreServices,
    | 'approverValidator'
    | 'audience'
    | 'callers'
    | 'clock'
    | 'liveSearchValues'
    | 'members'
    | 'repairs'
    | 'replacementSources'
    | 'settings'
    | 'usage'
  >;
