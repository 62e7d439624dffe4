import { createPermissionRule } from '@backstage/plugin-permission-node';
import { z } from 'zod/v3';
import { includesRef, toLowerCaseRefs, refListSchema } from './refs';
import { agentWorkloadResourceRef } from './resource';

/**
 * Workloads owned by one of the given entities.
 * @example
 * ```ts
 * conditions.isOwner({ owners: user.info.ownershipEntityRefs })
 * ```
 */
export const isOwner = createPermissionRule({
  name: 'IS_OWNER',
  description: 'Workloads owned by one of the given entities',
  resourceRef: agentWorkloadResourceRef,
  paramsSchema: z.object({
    owners: refListSchema.describe(
      'Entity refs, e.g. group:default/market-research',
    ),
  }),
  apply: (workload, { owners }) => includesRef(owners, workload.owner),
  toQuery: ({ owners }) => ({
    column: 'owner' as const,
    values: toLowerCaseRefs(owners),
  }),
});

/**
 * Workloads whose latest attempt was started by one of the given users. A workload with an unknown requester matches
 * nobody.
 * @example
 * ```ts
 * conditions.isRequester({ users: [user.info.userEntityRef] })
 * ```
 */
export const isRequester = createPermissionRule({
  name: 'IS_REQUESTER',
  description: 'Workloads launched by one of the given users',
  resourceRef: agentWorkloadResourceRef,
  paramsSchema: z.object({
    users: refListSchema.describe('Entity refs, e.g. user:default/rita'),
  }),
  apply: (workload, { users }) => includesRef(users, workload.requester),
  toQuery: ({ users }) => ({
    column: 'requester' as const,
    values: toLowerCaseRefs(users),
  }),
});

/**
 * Workloads in one of the given namespaces, in one cluster or in all.
 * @example
 * ```ts
 * conditions.inNamespace({ namespaces: ['team-a'], cluster: 'production' })
 * ```
 */
export const inNamespace = createPermissionRule({
  name: 'IN_NAMESPACE',
  description: 'Workloads in one of the given namespaces',
  resourceRef: agentWorkloadResourceRef,
  paramsSchema: z.object({
    namespaces: refListSchema.describe('Names of Kubernetes namespaces'),
    cluster: z
      .string()
      .optional()
      .describe('Only in the cluster of this name in app-config'),
  }),
  apply: (workload, { namespaces, cluster }) =>
    namespaces.includes(workload.namespace) &&
    (cluster === undefined || workload.cluster === cluster),
  toQuery: ({ namespaces, cluster }) => {
    const inThem = { column: 'namespace' as const, values: namespaces };
    return cluster === undefined
      ? inThem
      : { allOf: [inThem, { column: 'cluster' as const, values: [cluster] }] };
  },
});

/** All rules for workloads, by the names of their conditions. */
export const agentWorkloadRules = { isOwner, isRequester, inNamespace };
