import { createConditionExports } from '@backstage/plugin-permission-node';
import { agentWorkloadNamespaceResourceRef } from './namespaceResource';
import { agentWorkloadNamespaceRules } from './namespaceRules';
import { agentWorkloadResourceRef } from './resource';
import { agentWorkloadRules } from './rules';

const { conditions, createConditionalDecision } = createConditionExports({
  resourceRef: agentWorkloadResourceRef,
  rules: agentWorkloadRules,
});

/** Conditions on workloads, for use in a permission policy. @public */
export const agentWorkloadConditions = conditions;

/**
 * Creates a conditional decision from {@link agentWorkloadConditions}.
 * @public
 */
export const createAgentWorkloadConditionalDecision = createConditionalDecision;

const namespaces = createConditionExports({
  resourceRef: agentWorkloadNamespaceResourceRef,
  rules: agentWorkloadNamespaceRules,
});

/**
 * Conditions on namespaces for permission policies.
 * @public
 */
export const agentWorkloadNamespaceConditions = namespaces.conditions;

/**
 * Creates a conditional decision from {@link agentWorkloadNamespaceConditions}.
 * @public
 */
export const createAgentWorkloadNamespaceConditionalDecision =
  namespaces.createConditionalDecision;
