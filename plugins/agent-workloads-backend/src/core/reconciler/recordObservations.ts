import { stringifyError } from '@backstage/errors';
import type { Proposal } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ReconcilerPorts } from './ports';
import type { ObservedWorkload } from '../domain/workload/observed';
import { mapGates, type RunContext, openRunFiles } from './runContext';
import { recordObjections } from './trackObjections';
import {
  getResolution,
  isOpenGate,
  type ObservedGate,
  type OpenGate,
  type OpeningGate,
} from '../domain/gate/gateStates';
import { isEndingEarly, toOpeningProblem, toUnreadable } from './observeGates';
import {
  hasBackendActions,
  type ActionDescriptorsResult,
} from '../domain/actions/actionDescriptors';
import { getVerifiedProposal } from '../domain/gate/evidence';
import { resolveActionDescriptors } from '../execution/resolveActionDescriptors';
import { buildPlaceholderDescriptors } from '../domain/gate/restore/lostActions';
import { POLICY_ACTOR } from '../domain/actions/actionRecords';

/**
 * Stores what the evaluation depends on, and what must outlast the run: usage, objections and the descriptors of actions.
 * It approves and starts nothing.
 */
export async function recordObservations(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
  signal: AbortSignal,
): Promise<ObservedWorkload> {
  const usage = await ports.usage.observe(observed, signal);
  const gates = await mapGates(observed, signal, async (gate, context) => {
    if (gate.state === 'opening')
      return recordOpeningGate(ports, context, gate);
    if (gate.state === 'forged') return gate;
    await recordObjections(ports, context, gate).catch(error => {
      if (isOpenGate(gate) && !isEndingEarly(context)) throw error;
      // A stop or a deletion must not wait for the database.
      ports.logger.warn('Failed to record objections', {
        error: stringifyError(error),
      });
    });
    return isOpenGate(gate) ? recordOpenGate(ports, context, gate) : gate;
  });
  return { ...observed, ...usage, gates };
}

async function recordOpeningGate(
  ports: ReconcilerPorts,
  context: RunContext,
  gate: OpeningGate,
): Promise<OpeningGate> {
  const { evidence } = gate;
  if (!evidence || 'problem' in evidence) return gate;
  const { proposal } = evidence;
  if (!proposal || !hasBackendActions(proposal)) return gate;
  return recordActionDescriptors(ports, context, gate, proposal).then(
    result =>
      'problem' in result
        ? { ...gate, evidence: { ...evidence, invalid: result.problem } }
        : gate,
    error => ({
      ...gate,
      evidence: toOpeningProblem(ports, context, gate, error),
    }),
  );
}

async function recordOpenGate(
  ports: ReconcilerPorts,
  context: RunContext,
  gate: OpenGate,
): Promise<OpenGate> {
  const proposal = getVerifiedProposal(gate.check);
  if (!proposal || !hasBackendActions(proposal)) return gate;
  return recoverGateActions(ports, context, gate, proposal).then(
    () => gate,
    error => ({ ...gate, check: toUnreadable(ports, gate, error) }),
  );
}

/**
 * Stores the registry's descriptors of the actions that the backend would run: before anyone sees the gate, and again
 * after a restore.
 */
async function recordActionDescriptors(
  { execution }: ReconcilerPorts,
  { observed, run }: RunContext,
  gate: ObservedGate,
  proposal: Proposal,
  restoredAt?: string,
): Promise<ActionDescriptorsResult> {
  const { namespace, name, uid: workloadUid } = observed.workload.metadata;
  const { cluster } = observed;
  const { nodeId } = gate;
  const descriptorResult = await resolveActionDescriptors(
    proposal,
    execution.registry,
  );
  const mustEnd =
    'problem' in descriptorResult && getResolution(gate)?.state === 'Approved';
  await execution.actionStore.registerGate(
    { cluster, namespace, name, workloadUid, workflowUid: run.uid, nodeId },
    mustEnd
      ? { uses: buildPlaceholderDescriptors(proposal) }
      : descriptorResult,
    restoredAt,
  );
  return descriptorResult;
}

/** After a restore, records the gate again if its row is gone, and the actions that may have started early. */
async function recoverGateActions(
  ports: ReconcilerPorts,
  context: RunContext,
  gate: OpenGate,
  proposal: Proposal,
): Promise<void> {
  const { execution } = ports;
  const { cluster, now } = context.observed;
  const { nodeId, record } = gate;
  const files = openRunFiles(ports, context);
  await execution.restores.detectRestore(cluster);
  const stored = (await files.listGateActions()).find(
    gateActions => gateActions.nodeId === nodeId,
  );
  if (!stored)
    await recordActionDescriptors(
      ports,
      context,
      gate,
      proposal,
      now.toISOString(),
    );
  else if (!stored.restoredAt) return;
  // Without the outcome, so that an approval hides no early action. `planGateActions` records the approved ones.
  const { lostRecords = [] } = await files.loadDossier({
    ...record,
    resolution: undefined,
  });
  if (lostRecords.length > 0)
    await execution.actionStore.enqueue(record, {
      actions: lostRecords,
      by: POLICY_ACTOR,
      isEarly: true,
      approvedAt: record.openedAt,
    });
}
