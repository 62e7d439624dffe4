import type { KubeClusterStore } from './KubeClusterStore';

export type { ScheduleStore } from './KubeScheduleStore';
export * from './storedObjects';

/** One cluster, for those who neither start nor stop it. Tests have one in memory. */
export type ClusterStore = Omit<KubeClusterStore, 'start' | 'stop'>;
