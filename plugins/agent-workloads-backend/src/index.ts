/**
 * Backend of Agent Workloads for Backstage: the reconciler and the API.
 *
 * @packageDocumentation
 */
export { agentWorkloadsPlugin as default } from './plugin';
export { withInteractiveClaim } from './withInteractiveClaim';
export {
  agentWorkloadConditions,
  agentWorkloadNamespaceConditions,
  createAgentWorkloadConditionalDecision,
  createAgentWorkloadNamespaceConditionalDecision,
} from './core/api/permissions/policyConditions';
export type {
  NamespaceFilter,
  NamespaceRef,
  NamespaceResource,
} from './core/api/permissions/namespaceResource';
export type {
  WorkloadRef,
  WorkloadResource,
} from './core/api/permissions/resource';
export type { HistoryColumn, HistoryFilter } from './core/storage/history';
