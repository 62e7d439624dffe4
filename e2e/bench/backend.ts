/* eslint-disable @backstage/no-forbidden-package-imports -- measures the backend's own code in this process */
export {
  aGate,
  anEnvironment,
  aTemplate,
  aWorkflow,
  aWorkload,
  FakeClock,
  InMemoryClusterStore,
  NODE_IDS,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils';
export {
  agentWorkloadConditions,
  createAgentWorkloadConditionalDecision,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/api/permissions/policyConditions';
export { RegoEngine } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/policy/RegoEngine';
export { systemClock } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/runtime/Clock';
export { KINDS } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/kube/kinds';
export { listWatch } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/kube/listWatch';
export { Reflector } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/kube/Reflector';
export { InsightStore } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/insights/InsightStore';
export {
  playHistory,
  type PlayResult,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/policies/__testUtils__/playHistory';
export {
  simulateHistory,
  type HistoryGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/policies/__testUtils__/simulateHistory';
export { countPauses } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/policies/__testUtils__/simulatePause';
export { migrate } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/storage/history/migrate';
export { InMemoryArtifactStore } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/wiring/__testUtils__/InMemoryArtifactStore';
export { aConnection } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/aConnection';
export {
  aDagSpec,
  advanceWorkflow,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/advanceWorkflow';
export { SILENT_LOGGER } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/backstageStubs';
export { createTestBackend } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/createTestBackend';
export { openTestDatabase } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/openTestDatabase';
export { serveTestBackend } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/serveTestBackend';
export { aConnectedNamespace } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/aConnectedNamespace';
export { connectCluster } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/kube/connectCluster';
export {
  createGateFixture,
  REFUND,
  type Calls,
  type GateFixture,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/reconciler/__testUtils__/createGateFixture';
export { RegoPolicyEvaluator } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/policy/RegoPolicyEvaluator';
export { SimulatedPortal } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/cleanup/__testUtils__/SimulatedPortal';
export * from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/reconciler/__testUtils__/measureRestart';
export type {
  ArgoNode,
  ArgoTask,
  ArgoTemplate,
  ArgoWorkflowSpec,
  Workflow,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/argo/types';
export { getRunScope } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/run/scope';
