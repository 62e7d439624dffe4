/* eslint-disable @backstage/no-forbidden-package-imports -- the one door of these tests into the backend: they drive its adapters against clusters, and what they drive is not for others */
export {
  connectCluster,
  type ClusterConnection,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/kube';
export { KubeHttp } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/kube/KubeHttp';
export {
  systemClock,
  type Clock,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/controller/Clock';
export { readNodes } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/domain/run/nodes';
export { readWorkflow } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/domain/run/readWorkflow';
export { findTry } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/domain/run/stepLog';
export type {
  ArgoNode,
  Workflow,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/domain/run/argo';
export type { ClusterConfig } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/config/readConfig';
export { InMemoryGateCases } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils';
export { createOperator } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/reconciler';
export { HmacSealer } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/integrity';
export { InMemoryHistory } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/InMemoryHistory';
export {
  connectProvisioner,
  type ClusterObjects,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/kube';
export { createProvisioning } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/provisioning';
export { runPrepareJob } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/provisioning/prepareJob';
export { AuthorizedEnvironments } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/provisioning/AuthorizedEnvironments';
export { PLATFORM_MANAGER } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/provisioning/objectNames';
export { environmentValues } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/provisioning/environmentValues';
export { LiveWorkloads } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/workloads/LiveWorkloads';
export { WorkloadControl } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/workloads/WorkloadControl';
export { runControls } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/workloads/runControls';
export { Attempts } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/workloads/Attempts';
export { AuthorizedWorkloads } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/workloads/AuthorizedWorkloads';
export { AuthorizedEvents } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/events/AuthorizedEvents';
export { sealsOf } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/domain/seals/WorkloadSeals';
export { reconcileSchedule } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/schedules/reconcileSchedule';
export { ScheduleControl } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/schedules/ScheduleControl';
export {
  definitionsOfPages,
  fieldsOf,
  withBranches,
  type Schema,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/domain/portalActions/formFields';
export { checkInput } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/domain/portalActions/inputProblem';
export {
  fillLegacyDefaults,
  joinLegacyPages,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/domain/portalActions/legacyForm';
export { TemplateForm } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/domain/portalActions/TemplateForm';
