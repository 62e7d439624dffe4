/* eslint-disable @backstage/no-forbidden-package-imports -- measures the backend's own code in this process */
export { createApi } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/createApi';
export { InMemoryHistory } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/InMemoryHistory';
export {
  aGate,
  anEnvironment,
  aTemplate,
  aWorkflow,
  aWorkload,
  FakeClock,
  IDLE_PORTAL,
  InMemoryClusterStore,
  InMemoryGateCases,
  TEST_SEALER,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils';
export {
  agentWorkloadConditions,
  createAgentWorkloadConditionalDecision,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/permissions';
export type { GateCase } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/policy/GateCases';
export { RegoEngine } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/policy/RegoEngine';
export { replay } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/policy/replay';
export { systemClock } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/controller/Clock';
export { DatabaseHistory } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/history';
export { KubeGateResolver } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/kube/KubeGateResolver';
export { NoticeLog } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/notifications/NoticeLog';
export { Notifier } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/notifications/Notifier';
export { createOperator } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/reconciler/createOperator';
export {
  SETTINGS,
  SILENT_LOGGER,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/reconcilerHarness';
export { KINDS } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/kube/kinds';
export { listWatch } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/kube/listWatch';
export { Reflector } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/kube/Reflector';
export { LiveWorkloads } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/workloads/LiveWorkloads';
