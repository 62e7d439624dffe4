import type { CoreServices } from '../../core/wiring/createCoreServices';

export type ScheduleServices = Pick<
  CoreServices,
  | 'admit'
  | 'approverValidator'
  | 'audience'
  | 'authorSources'
  | 'callers'
  | 'clock'
  | 'clusters'
  | 'config'
  | 'history'
  | 'launchKeys'
  | 'liveSearchValues'
  | 'liveWorkloads'
  | 'logger'
  | 'members'
  | 'namespacePermissions'
  | 'permissions'
  | 'roles'
  | 'sealer'
  | 'settings'
  | 'stops'
  | 'targets'
>;
