import { createConditionExports } from '@backstage/plugin-permission-node';
import { agentWorkloadNamespaceResourceRef } from './namespaceResource';
import { agentWorkloadNamespaceRules } from './namespaceRules';
import { agentWorkloadResourceRef } from './resource';
import { agentWorkloadRules } from './rules';

const { conditions, createConditionalDecision } = createConditionExports({
  resourceRef: agentWorkloadResourceRef,
  rules: agentWorkloadRules,
});

/**
 * Conditions that limit a permission to certain workloads: `isOwner`, `isRequester` and `inNamespace`. In a
 * permission policy, pass them to {@link createAgentWorkloadConditionalDecision}.
 * @public
 */
export const agentWorkloadConditions = conditions;

/**
 * Creates a decision that allows a workload permission only for workloads that match {@link agentWorkloadConditions},
 * such as those that the user owns. Return it from your permission policy.
 * @public
 */
export const createAgentWorkloadConditionalDecision = createConditionalDecision;

const namespaces = createConditionExports({
  resourceRef: agentWorkloadNamespaceResourceRef,
  rules: agentWorkloadNamespaceRules,
});

/**
 * Conditions that limit a permission to certain Kubernetes namespaces: `inNamespace`, `inCluster` and
 * `isEnvironmentOwner`. In a permission policy, pass them to {@link createAgentWorkloadNamespaceConditionalDecision}.
 * @public
 */
export const agentWorkloadNamespaceConditions = namespaces.conditions;

/**
 * Creates a decision that allows a namespace permission, such as launching workloads, only in namespaces that match
 * {@link agentWorkloadNamespaceConditions}. Return it from your permission policy.
 * @public
 */
export const createAgentWorkloadNamespaceConditionalDecision =
  namespaces.createConditionalDecision;
