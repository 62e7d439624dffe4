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
 * Allows approving, rejecting or sending back a run that waits for approval. The user must also be one of its
 * approvers, whatever the permission policy says.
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

/**
 * Allows reading the files that a workload's runs stored, and the actions that its agent proposed. Users also need it
 * to approve those actions.
 * @public
 */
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
 * Allows applying an environment's Kubernetes manifests in a namespace, or creating that namespace. The backend applies
 * them with the provisioner's service account, not with the user's credentials. A request with only pipelines needs
 * `agentworkload.pipeline.apply` instead.
 * @public
 */
export const agentWorkloadManifestApplyPermission = createPermission({
  name: 'agentworkload.manifest.apply',
  attributes: { action: 'update' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/**
 * Allows creating WorkflowTemplates in a namespace, and changing those that the user wrote or owns. Changing others, or
 * a pipeline's gates or approval settings, also requires `agentworkload.pipeline.govern`.
 * @public
 */
export const agentWorkloadPipelineApplyPermission = createPermission({
  name: 'agentworkload.pipeline.apply',
  attributes: { action: 'update' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/**
 * Allows changing how an existing pipeline's runs are approved: its approval floor and defaults, its gates, its Rego
 * policy and its auto-approval rules. Also allows raising or removing its budget, changing other teams' pipelines, and
 * deleting a pipeline. Changing the WorkflowTemplate also requires `agentworkload.pipeline.apply`.
 * @public
 */
export const agentWorkloadPipelineGovernPermission = createPermission({
  name: 'agentworkload.pipeline.govern',
  attributes: { action: 'update' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/**
 * Allows starting and releasing an emergency stop, which terminates runs and blocks new ones, in a namespace, and
 * revoking the approvals that it holds. A stop of all environments requires this permission without conditions.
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
