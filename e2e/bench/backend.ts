/* eslint-disable @backstage/no-forbidden-package-imports -- measures the backend's own code in this process */
export { createApi } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/wiring/createRouter';
export { InMemoryHistory } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/InMemoryHistory';
export {
  aGate,
  anEnvironment,
  aTemplate,
  aWorkflow,
  aWorkload,
  FakeClock,
  IDLE_EXECUTION,
  InMemoryClusterStore,
  InMemoryGateEvaluationStore,
  TEST_SEALER,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils';
export {
  agentWorkloadConditions,
  createAgentWorkloadConditionalDecision,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/api/permissions';
export type { GateEvaluation } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/policy/GateEvaluationStore';
export { RegoEngine } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/policy/RegoEngine';
export { replayPolicy } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/policies/replayPolicy';
export { systemClock } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/runtime/Clock';
export { DatabaseHistory } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/storage/history';
export { KubeGateResolver } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/kube/KubeGateResolver';
export { NotificationStore } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/notifications/NotificationStore';
export { Notifier } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/notifications/Notifier';
export { createControllerManager } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/reconciler/createControllerManager';
export {
  SETTINGS,
  SILENT_LOGGER,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/reconcilerHarness';
export { KINDS } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/kube/kinds';
export { listWatch } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/kube/listWatch';
export { Reflector } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/kube/Reflector';
export { LiveWorkloads } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/api/workloads/LiveWorkloads';
export { insightsFeature } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/insights/feature';
export { InsightStore } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/insights/InsightStore';
export { ActionRunner } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/execution/ActionRunner';
export { ApproverCredentials } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/execution/ApproverCredentials';
export { ActionStore } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/storage/ActionStore';
export { emergencyStopFeature } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/emergencyStop/feature';
export { StopRegistry } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/kube/StopRegistry';
export { InMemoryLeaseNote } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/InMemoryLeaseNote';
export {
  playHistory,
  type PlayResult,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/policies/__testUtils__/playHistory';
export {
  simulateHistory,
  type HistoryGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/policies/__testUtils__/simulateHistory';
export { countPauses } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/policies/__testUtils__/simulatePause';
