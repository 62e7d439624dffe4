import type { CoreServices } from '../../core/wiring/createCoreServices';

export type PullRequestServices = Pick<
  CoreServices,
  | 'artifactTimeoutMs'
  | 'clock'
  | 'config'
  | 'db'
  | 'execution'
  | 'getArtifactStore'
  | 'history'
  | 'logger'
  | 'permissions'
  | 'scheduler'
  | 'settings'
>;
