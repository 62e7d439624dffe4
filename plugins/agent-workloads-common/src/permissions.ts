import { createPermission } from '@backstage/plugin-permission-common';

/** Resource type of a workload in the permission framework. @public */
export const RESOURCE_TYPE_AGENT_WORKLOAD = 'agent-workload';

/** See workloads, their steps and gates. @public */
export const agentWorkloadReadPermission = createPermission({
  name: 'agentworkload.read',
  attributes: { action: 'read' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD,
});

/**
 * Decide at a gate. The portal also checks that the person is an approver of that gate, whatever the permission policy
 * says. @public
 */
export const agentWorkloadGateDecidePermission = createPermission({
  name: 'agentworkload.gate.decide',
  attributes: { action: 'update' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD,
});

/** Run a workload again, also with other inputs. @public */
export const agentWorkloadRerunPermission = createPermission({
  name: 'agentworkload.rerun',
  attributes: { action: 'update' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD,
});

/** Stop or terminate a workload's run. @public */
export const agentWorkloadStopPermission = createPermission({
  name: 'agentworkload.stop',
  attributes: { action: 'update' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD,
});

/** Delete a workload from its cluster. @public */
export const agentWorkloadDeletePermission = createPermission({
  name: 'agentworkload.delete',
  attributes: { action: 'delete' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD,
});

/** Read the artifacts of a workload's runs. @public */
export const agentWorkloadArtifactReadPermission = createPermission({
  name: 'agentworkload.artifact.read',
  attributes: { action: 'read' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD,
});

/** Read the logs of a workload's steps. @public */
export const agentWorkloadLogReadPermission = createPermission({
  name: 'agentworkload.log.read',
  attributes: { action: 'read' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD,
});

/** Resource type of a namespace in a cluster. The ref is `cluster/namespace`. @public */
export const RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE =
  'agent-workload-namespace';

/** See pipeline environments. @public */
export const agentWorkloadEnvironmentReadPermission = createPermission({
  name: 'agentworkload.environment.read',
  attributes: { action: 'read' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/** Launch workloads in a namespace. @public */
export const agentWorkloadCreatePermission = createPermission({
  name: 'agentworkload.create',
  attributes: { action: 'create' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/** Create, change and delete schedules in a namespace. Whoever creates one also needs `agentworkload.create`. @public */
export const agentWorkloadSchedulePermission = createPermission({
  name: 'agentworkload.schedule',
  attributes: { action: 'update' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/** Remove a pipeline environment with everything in it. @public */
export const agentWorkloadEnvironmentDeletePermission = createPermission({
  name: 'agentworkload.environment.delete',
  attributes: { action: 'delete' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/** Apply manifests in a namespace, or create that namespace, with the provisioner's account. @public */
export const agentWorkloadManifestApplyPermission = createPermission({
  name: 'agentworkload.manifest.apply',
  attributes: { action: 'update' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/** Apply WorkflowTemplates in a namespace. @public */
export const agentWorkloadPipelineApplyPermission = createPermission({
  name: 'agentworkload.pipeline.apply',
  attributes: { action: 'update' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/** Change the approval floor or the gates of an existing pipeline, or delete the pipeline. @public */
export const agentWorkloadPipelineGovernPermission = createPermission({
  name: 'agentworkload.pipeline.govern',
  attributes: { action: 'update' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/** Start or release an emergency stop in a namespace. Stopping everything needs it without conditions. @public */
export const agentWorkloadEmergencyStopPermission = createPermission({
  name: 'agentworkload.emergency-stop',
  attributes: { action: 'update' },
  resourceType: RESOURCE_TYPE_AGENT_WORKLOAD_NAMESPACE,
});

/** Permissions about namespaces. @public */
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

/** Permissions about workloads. @public */
export const agentWorkloadPermissions = [
  agentWorkloadReadPermission,
  agentWorkloadGateDecidePermission,
  agentWorkloadArtifactReadPermission,
  agentWorkloadLogReadPermission,
  agentWorkloadRerunPermission,
  agentWorkloadStopPermission,
  agentWorkloadDeletePermission,
];
