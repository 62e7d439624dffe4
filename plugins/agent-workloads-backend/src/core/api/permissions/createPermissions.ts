import type { PermissionsRegistryService } from '@backstage/backend-plugin-api';
import {
  agentWorkloadNamespacePermissions,
  agentWorkloadPermissions,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Clusters } from '../../kube/Clusters';
import type { Authorizers } from './authorizeBatch';
import { loadNamespaces } from './loadNamespaces';
import { NamespacePermissions } from './NamespacePermissions';
import { agentWorkloadNamespaceResourceRef } from './namespaceResource';
import { agentWorkloadNamespaceRules } from './namespaceRules';
import { agentWorkloadResourceRef, type WorkloadResource } from './resource';
import { agentWorkloadRules } from './rules';
import { WorkloadPermissions } from './WorkloadPermissions';

/** Registers the plugin's permissions and rules, and returns the services that check them. */
export function createPermissions(
  options: Authorizers & {
    permissionsRegistry: PermissionsRegistryService;
    clusters: Clusters;
    /** Loads workloads for conditions that the permission framework evaluates itself. */
    loadWorkloads(
      refs: readonly string[],
    ): Promise<Array<WorkloadResource | undefined>>;
  },
): {
  permissions: WorkloadPermissions;
  namespacePermissions: NamespacePermissions;
} {
  const {
    permissions,
    roles,
    permissionsRegistry: registry,
    clusters,
  } = options;
  registry.addResourceType({
    resourceRef: agentWorkloadResourceRef,
    permissions: agentWorkloadPermissions,
    rules: Object.values(agentWorkloadRules),
    getResources: options.loadWorkloads,
  });
  registry.addResourceType({
    resourceRef: agentWorkloadNamespaceResourceRef,
    permissions: agentWorkloadNamespacePermissions,
    rules: Object.values(agentWorkloadNamespaceRules),
    getResources: refs => loadNamespaces(refs, clusters),
  });
  return {
    permissions: new WorkloadPermissions({
      permissions,
      roles,
      rules: registry.getPermissionRuleset(agentWorkloadResourceRef),
    }),
    namespacePermissions: new NamespacePermissions({
      permissions,
      roles,
      clusters,
      rules: registry.getPermissionRuleset(agentWorkloadNamespaceResourceRef),
    }),
  };
}
