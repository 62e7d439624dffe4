import {
  AuthorizeResult,
  isPermission,
  type PolicyDecision,
} from '@backstage/plugin-permission-common';
import type {
  PermissionPolicy,
  PolicyQuery,
  PolicyQueryUser,
} from '@backstage/plugin-permission-node';
import {
  agentWorkloadNamespaceConditions,
  createAgentWorkloadNamespaceConditionalDecision,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend';
import {
  agentWorkloadCreatePermission,
  agentWorkloadEnvironmentDeletePermission,
  agentWorkloadManifestApplyPermission,
  agentWorkloadPipelineApplyPermission,
  agentWorkloadPipelineGovernPermission,
  agentWorkloadEmergencyStopPermission,
  agentWorkloadSchedulePermission,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Members of these groups can launch workloads everywhere and create pipelines. */
const LAUNCHERS: readonly string[] = [
  'group:default/market-research',
  'group:default/approvers',
];
/** Members of these groups can create and delete environments. */
const PLATFORM: readonly string[] = ['group:default/platform'];

/** Restricted permissions, with the groups that have them. */
const RESTRICTED: ReadonlyMap<string, readonly string[]> = new Map([
  [agentWorkloadCreatePermission.name, LAUNCHERS],
  // The platform group can suspend schedules.
  [agentWorkloadSchedulePermission.name, [...LAUNCHERS, ...PLATFORM]],
  [agentWorkloadPipelineApplyPermission.name, [...LAUNCHERS, ...PLATFORM]],
  [agentWorkloadPipelineGovernPermission.name, PLATFORM],
  [agentWorkloadEmergencyStopPermission.name, PLATFORM],
  [agentWorkloadManifestApplyPermission.name, PLATFORM],
  [agentWorkloadEnvironmentDeletePermission.name, PLATFORM],
]);

/**
 * The example permission policy of the portal.
 * - Launchers can launch and schedule workloads everywhere, create pipelines and change their steps.
 * - Owners of an environment can launch and schedule workloads there.
 * - The platform group can create and delete environments, suspend schedules, and change floors and gates of pipelines.
 * - Every signed-in user can do the rest.
 *
 * This policy alone does not decide who may decide at a gate: the plugin also checks approvers and self-approval. The
 * config also limits the namespaces for provisioning.
 */
export class ExamplePermissionPolicy implements PermissionPolicy {
  async handle(
    request: PolicyQuery,
    user?: PolicyQueryUser,
  ): Promise<PolicyDecision> {
    if (!user) {
      return { result: AuthorizeResult.DENY };
    }
    const { permission } = request;
    const owners = user.info.ownershipEntityRefs;
    const groups = RESTRICTED.get(permission.name);
    if (!groups || owners.some(ref => groups.includes(ref))) {
      return { result: AuthorizeResult.ALLOW };
    }
    return isPermission(permission, agentWorkloadCreatePermission) ||
      isPermission(permission, agentWorkloadSchedulePermission)
      ? createAgentWorkloadNamespaceConditionalDecision(
          permission,
          agentWorkloadNamespaceConditions.isEnvironmentOwner({ owners }),
        )
      : { result: AuthorizeResult.DENY };
  }
}
