import type { CoreServices } from '../../wiring/createCoreServices';

export type ReadServices = Pick<
  CoreServices,
  | 'attempts'
  | 'clusters'
  | 'getSecrets'
  | 'history'
  | 'liveWorkloads'
  | 'namespacePermissions'
  | 'permissions'
>;
