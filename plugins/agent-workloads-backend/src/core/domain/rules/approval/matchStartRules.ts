import { listScopes } from '../../argo/nodes/listScopes';
import type { Workflow } from '../../argo/types';
import {
  planStartedWorkflow,
  type PlannedLaunch,
} from '../../run/start/planStartedWorkflow';
import { readStartSite } from '../../run/GateSite';
import { buildStartGateNode } from '../../run/start/startGateNode';
import { matchApprovalRules, type GateRule } from './matchApprovalRules';

/** The `beforeStart` rules that would hold a launch at a start gate. */
export function matchStartRules(launch: PlannedLaunch): GateRule[] {
  const rules = launch.connection.approvalRules.filter(
    rule => rule.beforeStart,
  );
  if (rules.length === 0) return [];
  try {
    return matchWorkflowStartRules(launch, planStartedWorkflow(launch));
  } catch {
    // Argo's minimal CRDs accept fields of any type.
    return rules.map(({ name, approvers, requiredApprovals }) => ({
      name,
      approvers,
      requiredApprovals,
      reason: "the template can't be read",
      uncertain: true,
    }));
  }
}

/**
 * The same for a Workflow that has its stored templates. Throws if it is malformed. Its own steps count as a template
 * without a name, which only `*` matches: an operator can't change them, and Argo already runs them without an approval.
 */
export function matchWorkflowStartRules(
  { connection, lookup }: Pick<PlannedLaunch, 'connection' | 'lookup'>,
  workflow: Workflow,
): GateRule[] {
  const gate = buildStartGateNode(workflow, {}, { attempt: 1, at: '' });
  const site = readStartSite(workflow, {}, gate, lookup);
  return matchApprovalRules(
    connection.approvalRules.filter(rule => rule.beforeStart),
    site.hasTemplate ? site : { ...site, templates: [''], hasTemplate: true },
    listScopes(workflow, {}, gate).flatMap(({ values }) => values),
  );
}

/** The rules of one gate that stands in for several. */
export function joinGateRules(
  gates: ReadonlyArray<readonly GateRule[]>,
): GateRule[] {
  // Otherwise the approvers of one gate's rule could pass a gate at which only the connection's approvers count.
  const mayAddApprovers = gates.every(rules =>
    rules.some(({ uncertain }) => !uncertain),
  );
  return [...Map.groupBy(gates.flat(), ({ name }) => name).values()].flatMap(
    same => {
      const rule = same.find(({ uncertain }) => !uncertain) ?? same[0];
      if (!rule) return [];
      return mayAddApprovers ? rule : { ...rule, uncertain: true };
    },
  );
}
