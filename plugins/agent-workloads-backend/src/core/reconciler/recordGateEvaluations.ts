import type {
  AgentWorkloadStatus,
  GateDecision,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PolicyInput,
  PolicyReason,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { stringifyError } from '@backstage/errors';
import { isDoneBefore } from '../domain/gate/doneBefore';
import { POLICY_ACTOR, getEffectiveVotes } from '../domain/gate/evaluateGate';
import { readSelection } from '../domain/gate/selection';
import { ALL_AUTO_APPROVALS } from '../domain/rules/dailyLimits';
import type { AutoApproval } from '../domain/rules/teamRule';
import type { ObservedWorkload } from '../domain/workload/observed';
import { getAutoApprovalScope } from './applyTeamRules';
import type { ReconcilerPorts } from './ports';
import { clearObjections } from './trackObjections';

/**
 * Records the policy input of the gates that this reconcile resolves, so that people can test other policies against
 * it. Also records that a waiting gate was evaluated: if its pipeline disappears, the policy may belong to another
 * pipeline.
 */
export async function recordGateEvaluations(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
  status: AgentWorkloadStatus,
): Promise<void> {
  const { gateEvaluations, logger } = ports;
  const {
    gates,
    seals: { scope },
    spec,
  } = observed;
  const pipeline = {
    namespace: scope.namespace,
    pipeline: spec.orchestration.workflowTemplateRef.name,
  };
  for (const gate of gates) {
    if (gate.state !== 'waiting') continue;
    const { nodeId, verdict, decisions, record: before } = gate;
    const record = status.gates?.find(candidate => candidate.nodeId === nodeId);
    if (!record || verdict?.kind !== 'verdict' || !verdict.evaluation) continue;
    const outcome = record.resolution;
    const { workflowUid, openedAt } = record;
    const { input, platform, forPeople } = verdict.evaluation;
    try {
      if (!outcome) {
        // An unchanged report keeps its object identity.
        if (record.policy !== before.policy)
          await gateEvaluations.recordOpened(scope.clusterUid, pipeline, {
            workflowUid,
            nodeId,
            openedAt,
          });
        continue;
      }
      await settleAutoApprovals(ports, observed, {
        record,
        input,
        forPeople,
        ...verdict,
      });
      const objected = [...new Set(decisions.flatMap(listObjectedIds))];
      const byPolicy = outcome.by.includes(POLICY_ACTOR);
      if (!byPolicy && outcome.state !== 'TimedOut')
        await ports.autoApprovals.spotChecks.settle(
          getAutoApprovalScope(observed, record).scope,
          {
            at: outcome.at,
            isRejected: id =>
              outcome.state === 'Rejected' || objected.includes(id),
          },
        );
      const gateWithDecisions = { ...record, decisions };
      await clearObjections(ports, observed, gateWithDecisions, [
        ...input.actions,
      ]);
      const { approvals } = getEffectiveVotes(gateWithDecisions);
      await gateEvaluations.add(scope.clusterUid, pipeline, {
        workloadUid: scope.workloadUid,
        workflowUid,
        nodeId,
        openedAt,
        at: outcome.at,
        by: outcome.by,
        rule: verdict.report.reasons?.[0]?.code ?? '',
        outcome: outcome.state,
        byPolicy,
        pipelineDigest: record.pipelineDigest,
        input,
        platform,
        forPeople,
        actionVerdicts: verdict.report.actionVerdicts,
        approvals: approvals.map(({ id, by }) => ({ id, by })),
        objected,
      });
    } catch (error) {
      // A failure here must not block the gate.
      logger.warn('Failed to record gate evaluation', {
        gate: nodeId,
        error: stringifyError(error),
      });
    }
  }
}

function listObjectedIds(decision: Pick<GateDecision, 'selection'>): string[] {
  const { excluded = [], edited = {} } = readSelection(decision);
  return [...excluded, ...Object.keys(edited)];
}

/**
 * Approvers don't review what is allowed already, so those actions count against the limits even if people approve the
 * gate. The exception is a gate that needs a person whatever the policies say.
 */
async function settleAutoApprovals(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
  gate: {
    record: WorkloadGate;
    input: PolicyInput;
    forPeople?: readonly PolicyReason[];
    autoApprovals?: readonly AutoApproval[];
  },
): Promise<void> {
  const { record, input } = gate;
  const { resolution } = record;
  if (!gate.autoApprovals || !resolution) return;
  if (resolution.state !== 'Approved') {
    await ports.autoApprovals.release(record);
    return;
  }
  if (resolution.by.includes(POLICY_ACTOR)) return;
  const objected = listObjectedIds(resolution);
  const autoApprovals = gate.autoApprovals.filter(
    autoApproval =>
      !(autoApproval.rule === ALL_AUTO_APPROVALS && gate.forPeople?.length) &&
      !isDoneBefore(record.doneBefore, autoApproval.index) &&
      !objected.includes(input.actions[autoApproval.index]?.id ?? ''),
  );
  if (autoApprovals.length === 0) return;
  const { scope, link } = getAutoApprovalScope(observed, record);
  await ports.autoApprovals.record(scope, { autoApprovals, link });
}
