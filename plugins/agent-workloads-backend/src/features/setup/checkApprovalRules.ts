import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkflowTemplate } from '../../core/domain/argo/types';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import {
  describeUnmatchedRule,
  outlineGates,
  outlineStart,
} from '../../core/domain/rules/approval/previewApprovalRules';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { requireNamespace } from '../../core/kube/namespaces/requireNamespace';
import {
  createTemplateLookup,
  getClusterTemplates,
  listConnectedTemplates,
} from '../../core/kube/templates';

const CONFIG_KEY = 'approvalRules in agentWorkloads.connectedNamespaces';
const MAX_RUNS = 200;

/** Names the approval rules that match nothing. */
export async function checkApprovalRules(context: {
  store: ClusterStore;
  connection: Connection;
}): Promise<SetupLine[]> {
  const { store, connection } = context;
  const { namespace, approvalRules } = connection;
  // A pattern's rule may be meant for its other namespaces.
  if (approvalRules.length === 0 || connection.pattern) return [];
  requireNamespace(store, namespace, 'read');
  const lookup = createTemplateLookup(store, namespace);
  const launched = listRunsAsTemplates(store.workflows, namespace);
  const gates = [
    ...store.templates.list(namespace),
    ...(getClusterTemplates(store, namespace)?.list() ?? []),
    ...launched,
    ...listRunsAsTemplates(store.externalWorkflows, namespace),
  ].flatMap(template => outlineGates(connection, template, lookup) ?? []);
  // Only what Backstage launches has a start gate.
  const starts = approvalRules.some(({ beforeStart }) => beforeStart)
    ? [...listConnectedTemplates(store, connection), ...launched].flatMap(
        template => outlineStart(connection, template, lookup) ?? [],
      )
    : [];
  return approvalRules.flatMap(rule => {
    const unmatched = describeUnmatchedRule(
      rule,
      rule.beforeStart ? starts : gates,
    );
    if (!unmatched) return [];
    return {
      what: `The approval rule "${rule.name}" matches nothing`,
      healthy: true,
      warning: true,
      reason: `${unmatched}. Check the spelling under ${CONFIG_KEY}${
        rule.beforeStart
          ? ''
          : '. For an approval before the first step, set beforeStart: true'
      }`,
    };
  });
}

/** Runs have steps and values that no template has. */
function listRunsAsTemplates(
  workflows: ClusterStore['workflows'],
  namespace: string,
): WorkflowTemplate[] {
  return workflows
    .list(namespace)
    .slice(-MAX_RUNS)
    .map(({ apiVersion, metadata, spec, status }) => ({
      apiVersion,
      kind: 'WorkflowTemplate',
      metadata: { ...metadata, name: spec.workflowTemplateRef?.name ?? '' },
      spec: status?.storedWorkflowTemplateSpec ?? spec,
    }));
}
