import { createPermissionRule } from '@backstage/plugin-permission-node';
import { z } from 'zod/v3';
import { agentWorkloadNamespaceResourceRef } from './namespaceResource';
import { includesRef, toLowerCaseRefs, refListSchema } from './refs';

/**
 * Namespaces with one of the given names, in any cluster.
 * @example
 * ```ts
 * conditions.inNamespace({ namespaces: ['team-a'] })
 * ```
 */
export const isNamespace = createPermissionRule({
  name: 'IN_NAMESPACE',
  description: 'Namespaces with one of the given names',
  resourceRef: agentWorkloadNamespaceResourceRef,
  paramsSchema: z.object({
    namespaces: refListSchema.describe('Names of Kubernetes namespaces'),
  }),
  apply: ({ namespace }, { namespaces }) => namespaces.includes(namespace),
  toQuery: ({ namespaces }) => ({
    property: 'namespace' as const,
    values: namespaces,
  }),
});

/**
 * Namespaces of one of the given clusters.
 * @example
 * ```ts
 * conditions.inCluster({ clusters: ['staging'] })
 * ```
 */
export const inCluster = createPermissionRule({
  name: 'IN_CLUSTER',
  description: 'Namespaces of one of the given clusters',
  resourceRef: agentWorkloadNamespaceResourceRef,
  paramsSchema: z.object({
    clusters: refListSchema.describe('Names of clusters in app-config'),
  }),
  apply: ({ cluster }, { clusters }) => clusters.includes(cluster),
  toQuery: ({ clusters }) => ({
    property: 'cluster' as const,
    values: clusters,
  }),
});

/**
 * Environments that belong to one of the given entities. A namespace without an environment matches nobody, so this
 * rule never allows anybody to create one.
 * @example
 * ```ts
 * conditions.isEnvironmentOwner({ owners: user.info.ownershipEntityRefs })
 * ```
 */
export const isEnvironmentOwner = createPermissionRule({
  name: 'IS_ENVIRONMENT_OWNER',
  description: 'Environments that belong to one of the given entities',
  resourceRef: agentWorkloadNamespaceResourceRef,
  paramsSchema: z.object({
    owners: refListSchema.describe(
      'Entity refs, e.g. group:default/market-research',
    ),
  }),
  apply: ({ owner }, { owners }) => includesRef(owners, owner),
  toQuery: ({ owners }) => ({
    property: 'owner' as const,
    values: toLowerCaseRefs(owners),
  }),
});

/** All rules for namespaces, by the names of their conditions. */
export const agentWorkloadNamespaceRules = {
  inNamespace: isNamespace,
  inCluster,
  isEnvironmentOwner,
};
