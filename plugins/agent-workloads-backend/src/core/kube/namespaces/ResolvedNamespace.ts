import type { Connection } from '../../domain/pipeline/connected/Connection';
import type { ConnectionPattern } from '../../domain/pipeline/connected/patterns';
import type { AccessProblem } from '../storedObjects';

/**
 * What a namespace is to the backend, and whether the caches have it.
 * - `unknown`: the backend hasn't listed the cluster's namespaces, so it can be any of the others.
 * - `unmanaged`: the backend doesn't watch it. It may not exist.
 * - `environment`: it is watched and not connected. `findEnvironment` tells whether it has been set up.
 */
export type ResolvedNamespace = {
  /** The pattern that its name matches. It is then no environment, whether or not it is connected. */
  pattern?: ConnectionPattern;
  /** True if the caches have listed it, so that a missing object doesn't exist. With a `problem`, they may be out of date. */
  isListed: boolean;
  problem?: AccessProblem;
  /** True while Kubernetes deletes it. */
  isTerminating?: boolean;
} & (
  | { kind: 'unknown'; problem: AccessProblem }
  | { kind: 'unmanaged' | 'environment' }
  | { kind: 'connected'; connection: Connection }
);

/** The caches that can lack a namespace. */
export type CachedKind =
  | 'workloads'
  | 'workflows'
  | 'externalWorkflows'
  | 'cronWorkflows'
  | 'templates'
  | 'clusterTemplates'
  | 'environments'
  | 'schedules';
