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
import type { CoreServices } from '../../core/wiring/createCoreServices';

const CONFIG_KEY = 'approvalRules in agentWorkloads.connectedNamespaces';
const MAX_RUNS = 200;

/** Names the approval rules that too few people can meet, and those that match nothing. */
export async function checkApprovalRules(context: {
  services: Pick<CoreServices, 'approverValidator'>;
  store: ClusterStore;
  connection: Connection;
}): Promise<SetupLine[]> {
  const { services, store, connection } = context;
  const { namespace, approvalRules } = connection;
  if (approvalRules.length === 0) return [];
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
  const checks = await services.approverValidator.check(approvalRules);
  return approvalRules.flatMap((rule, index) => {
    const lines: SetupLine[] = [];
    const problems = checks[index]?.problems.join('. ');
    if (problems)
      lines.push({
        what: `Approval rule "${rule.name}"`,
        healthy: false,
        reason: `${problems}. Correct the catalog, or ${CONFIG_KEY}`,
      });
    const unmatched = describeUnmatchedRule(
      rule,
      rule.beforeStart ? starts : gates,
    );
    // A pattern's rule may be meant for its other namespaces.
    if (unmatched && !connection.pattern)
      lines.push({
        what: `The approval rule "${rule.name}" matches nothing`,
        healthy: true,
        warning: true,
        reason: `${unmatched}. Check the spelling under ${CONFIG_KEY}`,
      });
    return lines;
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
