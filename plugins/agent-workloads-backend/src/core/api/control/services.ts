import type { CoreServices } from '../../wiring/createCoreServices';

export type ControlServices = Pick<
  CoreServices,
  | 'admit'
  | 'approverValidator'
  | 'authorSources'
  | 'callers'
  | 'clock'
  | 'clusters'
  | 'execution'
  | 'history'
  | 'launchKeys'
  | 'liveWorkloads'
  | 'repairs'
  | 'replacementSources'
  | 'revocations'
  | 'roles'
  | 'settings'
  | 'targets'
>;
