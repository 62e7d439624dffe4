import type { CoreServices } from '../../wiring/createCoreServices';

export type LaunchServices = Pick<
  CoreServices,
  | 'admit'
  | 'approverValidator'
  | 'auth'
  | 'authorSources'
  | 'callers'
  | 'clock'
  | 'clusters'
  | 'launchKeys'
  | 'namespacePermissions'
  | 'pipelineChecks'
  | 'roles'
  | 'sealer'
  | 'settings'
  | 'targets'
>;
