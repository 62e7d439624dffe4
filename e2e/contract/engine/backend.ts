/* eslint-disable @backstage/no-forbidden-package-imports -- the one door of these tests into the backend: they drive its adapters against clusters, and what they drive is not for others */
export {
  connectCluster,
  type ClusterConnection,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/kube/connectCluster';
export { KubeHttp } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/kube/KubeHttp';
export {
  systemClock,
  type Clock,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/runtime/Clock';
export { readNodes } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/argo/nodes/nodes';
export { resetNodes } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/argo/nodes/resetNodes';
export { buildRetriedWorkflow } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/retry/buildRetriedWorkflow';
export { readWorkflow } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/run/readWorkflow';
export { RUN_KINDS } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/run/runKind';
export { findTry } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/run/stepLog';
export type {
  ArgoNode,
  Workflow,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/argo/types';
export type { ClusterConfig } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/config/readConfig';
export { connectProvisioner } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/kube/connectProvisioner';
export type { ClusterObjects } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/kube/ClusterObjects';
export { createProvisioning } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/provisioning/createProvisioning';
export { createRecords } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/provisioning/__testUtils__/createRecords';
export { runPrepareJob } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/provisioning/environments/prepareJob';
export { getEnvironment } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/provisioning/environments/getEnvironment';
export { PLATFORM_MANAGER } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/fieldManagers';
export { extractEnvironmentValues } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/provisioning/environments/extractEnvironmentValues';
export { createWorkloadSeals } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/workload/seals/WorkloadSeals';
export { reconcileSchedule } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/schedules/reconcileSchedule';
export {
  toPageDefinitions,
  getFieldDefinitions,
  expandBranches,
  type Schema,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/actions/formFields';
export { checkInput } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/actions/checkInput';
export {
  fillLegacyDefaults,
  joinLegacyPages,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/actions/legacyForm';
export { TemplateForm } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/actions/TemplateForm';
export { serveTestBackend } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/serveTestBackend';
export type { TestBackendOptions } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/createTestBackend';
export {
  listInternetGaps,
  readNetworkSettings,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/pipeline/network/isolation';
export type { NetworkPolicy } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/pipeline/network/networkPolicies';
export { allowsAddress } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/network/allowsAddress';
export { previewNetwork } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/network/previewNetwork';
export { openRecord } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/openRecord';
export { KINDS } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/kube/kinds';
export { findPipelineManager } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/pipeline/findPipelineManager';
export { github } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/pullRequests/providers';
export { planReset } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/retry/planReset';
export { planSuspension } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/retry/planSuspension';
export { previewNextSteps } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/run/suspend/previewNextSteps';
export { aConnectedNamespace } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/aConnectedNamespace';
