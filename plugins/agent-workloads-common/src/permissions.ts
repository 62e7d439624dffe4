import { createPermission } from '@backstage/plugin-permission-common';

/** Resource type of a workload in the permission framework. @public */
export const RESOURCE_TYPE_AGENT_WORKLOAD = 'agent-workload';

/** Allows viewing schedules, and workloads with their steps and gates. @public */
export const agentWorkloadReadPermission = createPermission({
  name: 'agentworkload.read',
  attributes: { action: 'read' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD,
});

/**
 * Allows deciding at a gate. The user must also be an approver of that gate, whatever the permission policy
 * says.
 * @public
 */
export const agentWorkloadGateDecidePermission = createPermission({
  name: 'agentworkload.gate.decide',
  attributes: { action: 'update' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD,
});

/** Allows running a workload again, with the same or different inputs. @public */
export const agentWorkloadRerunPermission = createPermission({
  name: 'agentworkload.rerun',
  attributes: { action: 'update' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD,
});

/** Allows stopping or terminating a workload's run. @public */
export const agentWorkloadStopPermission = createPermission({
  name: 'agentworkload.stop',
  attributes: { action: 'update' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD,
});

/** Allows deleting a workload from its cluster. @public */
export const agentWorkloadDeletePermission = createPermission({
  name: 'agentworkload.delete',
  attributes: { action: 'delete' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD,
});

/** Allows reading the artifacts and proposals of a workload's runs. Approving a proposal requires it too. @public */
export const agentWorkloadArtifactReadPermission = createPermission({
  name: 'agentworkload.artifact.read',
  attributes: { action: 'read' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD,
});

/** Allows reading the logs of a workload's steps. @public */
export const agentWorkloadLogReadPermission = createPermission({
  name: 'agentworkload.log.read',
  attributes: { action: 'read' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD,
});

/** Resource type of a namespace in a cluster. The ref is `cluster/namespace`. @public */
export const RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE =
  'agent-workload-namespace';

/** Allows viewing environments and their pipelines. @public */
export const agentWorkloadEnvironmentReadPermission = createPermission({
  name: 'agentworkload.environment.read',
  attributes: { action: 'read' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/** Allows launching workloads and creating approval requests in a namespace. @public */
export const agentWorkloadCreatePermission = createPermission({
  name: 'agentworkload.create',
  attributes: { action: 'create' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/**
 * Allows creating, changing and deleting schedules in a namespace. Creating or changing one also requires
 * `agentworkload.create`, except to suspend it.
 * @public
 */
export const agentWorkloadSchedulePermission = createPermission({
  name: 'agentworkload.schedule',
  attributes: { action: 'update' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/** Allows removing a pipeline environment with everything in it. @public */
export const agentWorkloadEnvironmentDeletePermission = createPermission({
  name: 'agentworkload.environment.delete',
  attributes: { action: 'delete' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/**
 * Allows applying manifests in a namespace, or creating that namespace, with the provisioner's service account.
 * @public
 */
export const agentWorkloadManifestApplyPermission = createPermission({
  name: 'agentworkload.manifest.apply',
  attributes: { action: 'update' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/** Allows applying WorkflowTemplates in a namespace. @public */
export const agentWorkloadPipelineApplyPermission = createPermission({
  name: 'agentworkload.pipeline.apply',
  attributes: { action: 'update' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/**
 * Allows changing the minimum approval rules or the gates of an existing pipeline, editing its policy and
 * auto-approval rules, and deleting the pipeline.
 * @public
 */
export const agentWorkloadPipelineGovernPermission = createPermission({
  name: 'agentworkload.pipeline.govern',
  attributes: { action: 'update' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/**
 * Allows starting and releasing an emergency stop in a namespace. A stop of all environments requires this
 * permission without conditions.
 * @public
 */
export const agentWorkloadEmergencyStopPermission = createPermission({
  name: 'agentworkload.emergency-stop',
  attributes: { action: 'update' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/** All permissions whose resource is a namespace. @public */
export const agentWorkloadNamespacePermissions = [
  agentWorkloadCreatePermission,
  agentWorkloadSchedulePermission,
  agentWorkloadEnvironmentReadPermission,
  agentWorkloadEnvironmentDeletePermission,
  agentWorkloadManifestApplyPermission,
  agentWorkloadPipelineApplyPermission,
  agentWorkloadPipelineGovernPermission,
  agentWorkloadEmergencyStopPermission,
];

/** All permissions whose resource is a workload. @public */
export const agentWorkloadPermissions = [
  agentWorkloadReadPermission,
  agentWorkloadGateDecidePermission,
  agentWorkloadArtifactReadPermission,
  agentWorkloadLogReadPermission,
  agentWorkloadRerunPermission,
  agentWorkloadStopPermission,
  agentWorkloadDeletePermission,
];
