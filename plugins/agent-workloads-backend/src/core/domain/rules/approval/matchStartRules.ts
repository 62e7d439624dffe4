import { listScopes } from '../../argo/nodes/listScopes';
import type { Workflow } from '../../argo/types';
import type {
  ApprovalRule,
  Connection,
} from '../../pipeline/connected/Connection';
import { groupBy } from '../../groupBy';
import {
  planStartedWorkflow,
  type PlannedLaunch,
} from '../../run/start/planStartedWorkflow';
import { readStartSite } from '../../run/GateSite';
import { buildStartGateNode } from '../../run/start/startGateNode';
import { findMatchingPattern } from './findMatchingPattern';
import { matchApprovalRules, type GateRule } from './matchApprovalRules';

/** The `beforeStart` rules that would hold a launch at a start gate. */
export function matchStartRules(launch: PlannedLaunch): GateRule[] {
  const rules = launch.connection.approvalRules.filter(
    rule => rule.beforeStart,
  );
  if (rules.length === 0) return [];
  try {
    return matchWorkflowStartRules(
      launch.connection,
      planStartedWorkflow(launch),
    );
  } catch {
    // Argo's minimal CRDs accept fields of any type.
    return rules.flatMap(rule =>
      matchUnreadable(rule, launch.template.metadata.name),
    );
  }
}

/** The same for a Workflow that has its stored templates. Throws if it is malformed. */
export function matchWorkflowStartRules(
  { approvalRules }: Connection,
  workflow: Workflow,
): GateRule[] {
  const gate = buildStartGateNode(workflow, {}, { attempt: 1, at: '' });
  return matchApprovalRules(
    approvalRules.filter(rule => rule.beforeStart),
    readStartSite(workflow, {}, gate),
    listScopes(workflow, {}, gate).flatMap(({ values }) => values),
  );
}

function matchUnreadable(
  { name, match, approvers, requiredApprovals }: ApprovalRule,
  template: string,
): GateRule[] {
  const reason = "the template can't be read";
  return findMatchingPattern(match.template ?? [], [template])
    ? [{ name, approvers, requiredApprovals, reason, uncertain: true }]
    : [];
}

/** The rules of one gate that stands in for several. */
export function joinGateRules(
  gates: ReadonlyArray<readonly GateRule[]>,
): GateRule[] {
  // Otherwise the approvers of one gate's rule could pass a gate at which only the connection's approvers count.
  const mayAddApprovers = gates.every(rules =>
    rules.some(({ uncertain }) => !uncertain),
  );
  return [...groupBy(gates.flat(), ({ name }) => name).values()].flatMap(
    same => {
      const rule = same.find(({ uncertain }) => !uncertain) ?? same[0];
      if (!rule) return [];
      return mayAddApprovers ? rule : { ...rule, uncertain: true };
    },
  );
}
