import type { KubeClusterStore } from './KubeClusterStore';

export type { ScheduleStore } from './KubeScheduleStore';
export * from './storedObjects';

/** A cluster store without its lifecycle methods. Tests use an in-memory one. */
export type ClusterStore = Omit<
  KubeClusterStore,
  'start' | 'stop' | 'onForbidden'
>;
