import {
  PLUGIN_ID,
  RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { createPermissionResourceRef } from '@backstage/plugin-permission-node';

/** Identifies a namespace by its cluster and name. The namespace need not exist yet. @public */
export interface NamespaceRef {
  /** The name of the cluster, as listed in `agentWorkloads.clusters` in app-config. */
  cluster: string;
  /** The name of a Kubernetes namespace, not of a namespace of the catalog. */
  namespace: string;
}

/**
 * A Kubernetes namespace as permission rules see it: its cluster, its name, and the owner of the pipeline environment
 * in it, if any.
 * @public
 */
export interface NamespaceResource extends NamespaceRef {
  /** Entity ref of the environment's owner. Absent if there is none. */
  owner?: string;
}

/** A permission filter that matches namespaces whose `property` has one of the `values`. @public */
export interface NamespaceFilter {
  /** Which fact about the namespace is compared with `values`. */
  property: keyof NamespaceResource;
  /** The accepted values. One of them must match, so an empty list matches no namespace. */
  values: string[];
}

/** Namespaces of clusters in the permission framework. */
export const agentWorkloadNamespaceResourceRef = createPermissionResourceRef<
  NamespaceResource,
  NamespaceFilter
>().with({
  pluginId: PLUGIN_ID,
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/** The resource ref for the permission framework. */
export function toNamespaceRef({ cluster, namespace }: NamespaceRef): string {
  return `${cluster}/${namespace}`;
}

/** Undefined if the text is not a namespace's ref. */
export function parseNamespaceRef(text: string): NamespaceRef | undefined {
  const [cluster, namespace, ...rest] = text.split('/');
  return cluster && namespace && rest.length === 0
    ? { cluster, namespace }
    : undefined;
}
