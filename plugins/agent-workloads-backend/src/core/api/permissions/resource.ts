import {
  PLUGIN_ID,
  RESOURCE_TYPE_AGENT_WORKLOAD,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { createPermissionResourceRef } from '@backstage/plugin-permission-node';
import type { HistoryFilter } from '../../storage/history/History';

/** Identifies a workload by its cluster, namespace and name. @public */
export interface WorkloadRef {
  /** The name of the workload's cluster, as listed in `agentWorkloads.clusters` in app-config. */
  cluster: string;
  /** The Kubernetes namespace of the workload, not a namespace of the catalog. */
  namespace: string;
  /** The name of the AgentWorkload resource. It can be reused after the workload is deleted. */
  name: string;
  /** Selects one of several workloads that have had this name. Default: the newest. */
  uid?: string;
}

/**
 * A workload as permission rules see it: its cluster, namespace, name and owner, and the requester of its latest
 * attempt. It can be in the cluster, or remain only in the plugin's database.
 * @public
 */
export interface WorkloadResource extends WorkloadRef {
  /** The entity ref of the workload's owner. */
  owner?: string;
  /** The entity ref of the user who started the latest attempt, so a rerun can change it. Absent if unknown. */
  requester?: string;
  /** The name of the template that the workload runs. */
  pipeline?: string;
  /** Set for a run of an environment, and for an approval request. Not everybody may see those. */
  privateKind?: 'environment' | 'request';
  /** The users and groups whom its gates have asked, in lower case, and `service:SUBJECT` if a service requested it. */
  readers?: readonly string[];
  /** When an archived run was created. One that is older than its namespace or pipeline belongs to an earlier one of that name. */
  createdAt?: string;
}

/** Workloads in the permission framework. */
export const agentWorkloadResourceRef = createPermissionResourceRef<
  WorkloadResource,
  HistoryFilter
>().with({
  pluginId: PLUGIN_ID,
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD,
});

/** The resource ref for the permission framework. */
export function toResourceRef({
  cluster,
  namespace,
  name,
}: WorkloadRef): string {
  return `${cluster}/${namespace}/${name}`;
}

/** The fields that the API shows of a run or a schedule. */
export function toResourceView({
  cluster,
  namespace,
  name,
  owner,
  requester,
}: WorkloadResource): WorkloadRef & { owner?: string; requester?: string } {
  return { cluster, namespace, name, owner, requester };
}

/** Reads `cluster/namespace/name`, or `cluster/namespace/name/uid` for one of several with this name. */
export function parseResourceRef(text: string): WorkloadRef | undefined {
  const [cluster, namespace, name, uid, ...rest] = text.split('/');
  return cluster && namespace && name && rest.length === 0
    ? { cluster, namespace, name, uid }
    : undefined;
}
