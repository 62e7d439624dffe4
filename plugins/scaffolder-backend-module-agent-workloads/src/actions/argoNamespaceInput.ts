import type { z as zod } from 'zod/v3';
import type { ArgoNamespaceRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** The inputs of both actions for an Argo namespace. */
export const argoNamespaceInput = {
  cluster: (z: typeof zod) =>
    z
      .string()
      .regex(/^\w[-\w.]*$/)
      .describe(
        'The name of the cluster, as listed in `agentWorkloads.clusters`.',
      ),
  namespace: (z: typeof zod) =>
    z
      .string()
      .describe(
        "The namespace's name, which must fit a pattern in `agentWorkloads.connectedNamespaces`.",
      ),
  title: (z: typeof zod) =>
    z.string().describe('The name that people know the namespace by.'),
  owner: (z: typeof zod) =>
    z.string().describe('The entity ref of the group that owns the namespace.'),
  group: (z: typeof zod) =>
    z
      .string()
      .describe(
        'A Kubernetes group that gets the ClusterRole `edit` in the namespace.',
      )
      .optional(),
};

export const EXAMPLE_INPUT = {
  cluster: 'production',
  namespace: 'jobs-payments',
  title: 'Payments',
  owner: 'group:default/payments',
};

export function toArgoNamespaceRequest({
  namespace,
  title,
  owner,
  group,
}: ArgoNamespaceRequest): ArgoNamespaceRequest {
  return { namespace, title, owner, ...(group && { group }) };
}
