import type {
  AgentWorkloadStatus,
  GateDecision,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import { getEffectiveVotes } from '../domain/gate/evaluateGate';
import { listGateTraits } from '../domain/gate/gateTraits';
import { POLICY_ACTOR } from '../domain/actions/actionRecords';
import { readSelection } from '../domain/gate/selection';
import type { ObservedWorkload } from '../domain/workload/observed';
import { getAutoApprovalScope } from './applyTeamRules';
import type { ReconcilerPorts } from './ports';
import { clearObjections } from './trackObjections';
import { getSuppliedAnswers } from '../domain/gate/resolution';
import { formatNodeTitle } from '../domain/argo/nodes/formatNodeTitle';

/**
 * Records the policy input of the waiting gates whose verdict or outcome is new. It comes before the status, because an
 * approval that waits is checked again with this input, also after a crash. The row also shows that the pipeline had a
 * gate: if the pipeline disappears, its policy may belong to another one.
 */
export async function recordPolicyInputs(
  { gateEvaluations, logger }: ReconcilerPorts,
  { gates, seals: { scope }, spec, run }: ObservedWorkload,
  status: AgentWorkloadStatus,
): Promise<void> {
  const pipeline = {
    namespace: scope.namespace,
    pipeline: spec.orchestration.workflowTemplateRef.name,
  };
  for (const gate of gates) {
    if (gate.state !== 'waiting' || gate.verdict?.kind !== 'verdict') continue;
    const { input, isolated } = gate.verdict.evaluation ?? {};
    const next = status.gates?.find(({ nodeId }) => nodeId === gate.nodeId);
    // An unchanged report keeps its object identity.
    const isSame = next?.policy === gate.record.policy;
    if (!input || (isSame && gate.outcome?.kind !== 'approved')) continue;
    await gateEvaluations
      .recordOpened(
        scope.clusterUid,
        pipeline,
        {
          ...gate.record,
          pipelineDigest: run?.getStepsDigest(gate.record),
          input,
          isolated,
        },
        listTraitsToRecord(run, gate.record),
      )
      .catch(error =>
        logger.warn('Failed to record policy input', {
          gate: gate.nodeId,
          error: stringifyError(error),
        }),
      );
  }
}

/** Records the gates that this reconcile resolves, so that people can test other policies against them. */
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
    const { nodeId, verdict, decisions } = gate;
    const record = status.gates?.find(candidate => candidate.nodeId === nodeId);
    const outcome = record?.resolution;
    if (!outcome) continue;
    const { workflowUid, openedAt } = record;
    try {
      if (
        verdict?.kind === 'verdict' &&
        verdict.autoApprovals &&
        outcome.state !== 'Approved'
      )
        await ports.autoApprovals.release(record);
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
      if (verdict?.kind !== 'verdict' || !verdict.evaluation) continue;
      const { input, isolated, platform, forPeople } = verdict.evaluation;
      const gateWithDecisions = { ...record, decisions };
      await clearObjections(ports, observed, gateWithDecisions, [
        ...input.actions,
      ]);
      const { approvals } = getEffectiveVotes(gateWithDecisions);
      await gateEvaluations.add(
        scope.clusterUid,
        pipeline,
        {
          workloadUid: scope.workloadUid,
          workflowUid,
          nodeId,
          openedAt,
          at: outcome.at,
          by: outcome.by,
          rule: verdict.report.reasons?.[0]?.code ?? '',
          outcome: outcome.state,
          answers: getSuppliedAnswers(record, outcome),
          title: formatNodeTitle(observed.run?.name ?? '', gate.node.name),
          byPolicy,
          isConnected: observed.kind.usesConnection || undefined,
          pipelineDigest:
            observed.run?.getStepsDigest(record) ?? record.pipelineDigest,
          input,
          isolated,
          platform,
          forPeople,
          actionVerdicts: verdict.report.actionVerdicts,
          approvals: approvals.map(({ id, by }) => ({ id, by })),
          objected,
        },
        listTraitsToRecord(observed.run, gate.record),
      );
    } catch (error) {
      // A failure here must not block the gate.
      logger.warn('Failed to record gate evaluation', {
        gate: nodeId,
        error: stringifyError(error),
      });
    }
  }
}

/** Only the gates of a connected namespace name their newer runs. */
export function listTraitsToRecord(
  run: ObservedWorkload['run'],
  gate: WorkloadGate,
): string[] | undefined {
  return run?.kind.usesConnection
    ? listGateTraits({ workflowName: run.name, trace: run.trace }, gate)
    : undefined;
}

function listObjectedIds(decision: Pick<GateDecision, 'selection'>): string[] {
  const { excluded = [], edited = {} } = readSelection(decision);
  return [...excluded, ...Object.keys(edited)];
}
