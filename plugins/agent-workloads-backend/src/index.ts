/**
 * Backend of Agent Workloads for Backstage: the reconciler and the API.
 *
 * @packageDocumentation
 */
export { agentWorkloadsPlugin as default } from './plugin';
export {
  agentWorkloadConditions,
  agentWorkloadNamespaceConditions,
  createAgentWorkloadConditionalDecision,
  createAgentWorkloadNamespaceConditionalDecision,
  type NamespaceFilter,
  type NamespaceRef,
  type NamespaceResource,
  type WorkloadRef,
  type WorkloadResource,
} from './core/api/permissions';
export type { HistoryColumn, HistoryFilter } from './core/storage/history';
