/* eslint-disable @backstage/no-forbidden-package-imports -- runs the backend's own code in this process */
export {
  anEnvironment,
  aTemplate,
  FakeClock,
  InMemoryClusterStore,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils';
export { aConnection } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/aConnection';
export {
  aDagSpec,
  advanceWorkflow,
  type Task,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/advanceWorkflow';
export {
  aUser,
  createBackstageStubs,
  SILENT_LOGGER,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/backstageStubs';
export {
  createTestBackend,
  type TestBackendOptions,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/createTestBackend';
export { TEST_KEY } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/testSealer';
export { InMemoryCache } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/InMemoryCache';
export {
  copyDatabase,
  openTestDatabase,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/openTestDatabase';
export { InMemoryArtifactStore } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/wiring/__testUtils__/InMemoryArtifactStore';
export { KubeGateResolver } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/kube/KubeGateResolver';
export { RegoEngine } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/policy/RegoEngine';
export type {
  ArgoNode,
  Workflow,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/argo/types';
export {
  aConnectedNamespace,
  READ_ONLY,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/aConnectedNamespace';
export { InMemoryObjects } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/features/provisioning/__testUtils__/InMemoryObjects';
export type { KubeObject } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/kube/ClusterObjects';
export type { KindInfo } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/kube/kinds';
export {
  connectByPattern,
  type ConnectionPattern,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/pipeline/connected/patterns';
