import type { CoreServices } from '../../wiring/createCoreServices';

export type RevokeServices = Pick<
  CoreServices,
  | 'clock'
  | 'execution'
  | 'history'
  | 'logger'
  | 'members'
  | 'notifications'
  | 'revocations'
>;

export type ControlServices = RevokeServices &
  Pick<
    CoreServices,
    | 'admit'
    | 'approverValidator'
    | 'authorSources'
    | 'callers'
    | 'clusters'
    | 'launchKeys'
    | 'liveWorkloads'
    | 'repairs'
    | 'replacementSources'
    | 'roles'
    | 'settings'
    | 'targets'
  >;
