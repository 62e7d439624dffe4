import type {
  AgentWorkloadStatus,
  GateDecision,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { stringifyError } from '@backstage/errors';
import { isDoneBefore } from '../domain/gate/doneBefore';
import { POLICY_ACTOR, getEffectiveVotes } from '../domain/gate/evaluateGate';
import { readSelection } from '../domain/gate/selection';
import type { AutoApproval } from '../domain/rules/teamRule';
import type { ObservedWorkload } from '../domain/workload/observed';
import { getAutoApprovalScope } from './applyTeamRules';
import type { ReconcilerPorts } from './ports';
import { clearObjections } from './trackObjections';

/**
 * Keeps what the policies saw at the gates that this pass resolves, so that people can try other policies on it. Also keeps
 * that they judge a gate at all: if its pipeline disappears, its policy may belong to another one.
 */
export async function recordGateEvaluations(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
  status: AgentWorkloadStatus,
): Promise<void> {
  const { gateEvaluations, logger } = ports;
  const {
    gates,
    seals: { place },
    spec,
  } = observed;
  const pipeline = {
    namespace: place.namespace,
    pipeline: spec.orchestration.workflowTemplateRef.name,
  };
  for (const gate of gates) {
    const { nodeId, resolution, verdict, decisions, record: before } = gate;
    const record = status.gates?.find(one => one.nodeId === nodeId);
    if (resolution || !record || verdict?.kind !== 'verdict' || !verdict.seen)
      continue;
    const outcome = record.resolution;
    const { workflowUid, openedAt } = record;
    const { input, platform, forPeople } = verdict.seen;
    try {
      if (!outcome) {
        // A report that says the same as before is the same object.
        if (record.policy !== before?.policy)
          await gateEvaluations.recordOpened(place.clusterUid, pipeline, {
            workflowUid,
            nodeId,
            openedAt,
          });
        continue;
      }
      await settleAutoApprovals(ports, observed, { record, input, ...verdict });
      const voted = { ...record, decisions };
      await clearObjections(ports, observed, voted, [...input.actions]);
      const { approvals } = getEffectiveVotes(voted);
      await gateEvaluations.add(place.clusterUid, pipeline, {
        workloadUid: place.workloadUid,
        workflowUid,
        nodeId,
        openedAt,
        at: outcome.at,
        by: outcome.by,
        rule: verdict.report.reasons?.[0]?.code ?? '',
        outcome: outcome.state,
        byPolicy: outcome.by.includes(POLICY_ACTOR),
        pipelineDigest: record.pipelineDigest,
        input,
        platform,
        forPeople,
        actionVerdicts: verdict.report.actionVerdicts,
        approvals: approvals.map(({ id, by }) => ({ id, by })),
        objected: [...new Set(decisions.flatMap(listObjectedIds))],
      });
    } catch (error) {
      // A gate must not wait for this.
      logger.warn('gate was not kept for the policies', {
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

/** People don't look at what the rules allow. So that counts against the limits, also if they approve the gate. */
async function settleAutoApprovals(
  { autoApprovals }: ReconcilerPorts,
  observed: ObservedWorkload,
  gate: {
    record: WorkloadGate;
    input: PolicyInput;
    passes?: readonly AutoApproval[];
  },
): Promise<void> {
  const { record, input } = gate;
  const { resolution } = record;
  if (!gate.passes || !resolution) return;
  if (resolution.state !== 'Approved') {
    await autoApprovals?.release(record);
    return;
  }
  if (resolution.by.includes(POLICY_ACTOR)) return;
  const objected = listObjectedIds(resolution);
  const passes = gate.passes.filter(
    pass =>
      !isDoneBefore(record.doneBefore, pass.place) &&
      !objected.includes(input.actions[pass.place]?.id ?? ''),
  );
  const { place, link } = getAutoApprovalScope(observed, record);
  await autoApprovals?.record(place, { passes, link });
}
