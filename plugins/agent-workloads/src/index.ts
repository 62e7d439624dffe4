/**
 * The Agent Workloads frontend plugin: launch and monitor workloads, approve
 * their actions and read their results.
 *
 * @packageDocumentation
 */
export * from './api';
export { AgentApprovalsIcon } from './approvals/AgentApprovalsIcon';
export { AgentApprovalsSidebarItem } from './approvals/AgentApprovalsSidebarItem';
export { AgentWorkloadsPage, agentWorkloadsPlugin } from './plugin';
export {
  isAgentEnvironment,
  isAgentPipeline,
  isAgentWorkloadsAvailable,
} from './entity/entityAnnotations';
export * from './legacyEntity';
export * from './legacyFields';
export * from './legacyHome';
export { ScaffolderClientWithApprovals } from './tasks/ScaffolderClientWithApprovals';
