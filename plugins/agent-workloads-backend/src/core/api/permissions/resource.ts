import {
  PLUGIN_ID,
  RESOURCE_TYPE_AGENT_WORKLOAD,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { createPermissionResourceRef } from '@backstage/plugin-permission-node';
import type { HistoryFilter } from '../../storage/history/History';

/** Identifies a workload in all clusters. @public */
export interface WorkloadRef {
  cluster: string;
  namespace: string;
  name: string;
  /** Without it, the newest one of this name. */
  uid?: string;
}

/** A workload, live or archived, with the facts that permission rules can check. @public */
export interface WorkloadResource extends WorkloadRef {
  /** Entity ref. */
  owner?: string;
  /** Entity ref. Absent if unknown. */
  requester?: string;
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

/** Reads `cluster/namespace/name`, or `cluster/namespace/name/uid` for one of several with this name. */
export function parseResourceRef(text: string): WorkloadRef | undefined {
  const [cluster, namespace, name, uid, ...rest] = text.split('/');
  return cluster && namespace && name && rest.length === 0
    ? { cluster, namespace, name, uid }
    : undefined;
}
