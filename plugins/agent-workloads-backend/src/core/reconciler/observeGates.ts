import { stringifyError } from '@backstage/errors';
import { assessGate } from '../domain/gate/assessGate';
import { PREVIOUS_MOUNT } from '../domain/contract/runFiles';
import {
  getVerifiedProposal,
  type EvidenceCheck,
} from '../domain/gate/evidence';
import {
  isExecutingActions,
  isWaiting,
  type ObservedGate,
} from '../domain/gate/observedGates';
import {
  mergeSharedActionRecords,
  type OtherGate,
} from '../domain/gate/sharedActions';
import {
  findCurrentAction,
  hasQueuedApprovedActions,
  isQueuedOrRunning,
} from '../domain/actions/actionRecords';
import type { ObservedWorkload } from '../domain/workload/observed';
import type { Run } from '../domain/run/readWorkflow';
import { readOtherGates } from '../storage/runFiles/readOtherGates';
import { evaluateGatePolicy } from './evaluateGatePolicy';
import {
  compareEvidence,
  openRunFiles,
  readOpeningEvidence,
  type GateReconcileContext,
} from './gateEvidence';
import type { ReconcilerPorts } from './ports';
import { recordObjections } from './trackObjections';

/**
 * Reads the state outside the cluster (gate evidence, and policy verdicts for waiting gates), then assesses each gate.
 */
export async function observeGates(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
  signal: AbortSignal,
): Promise<ObservedGate[]> {
  const { run } = observed;
  if (!run || observed.stage === 'ended') return observed.gates;
  const gates: ObservedGate[] = [];
  for (const gate of observed.gates)
    gates.push(
      assessGate(
        observed,
        await gatherGateState(ports, observed, run, gate, signal),
      ),
    );
  return gates;
}

async function gatherGateState(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
  run: Run,
  gate: ObservedGate,
  signal: AbortSignal,
): Promise<ObservedGate> {
  const context = { observed, run, gate, signal };
  if (gate.node && !gate.record)
    return {
      ...gate,
      openingEvidence: await readOpeningEvidence(ports, context),
    };
  if (!canResolveGate(observed, run, gate)) {
    // A stop or a deletion must not wait for the database.
    await recordObjections(ports, context).catch(error =>
      ports.logger.warn('Failed to record objections', {
        error: stringifyError(error),
      }),
    );
    return gate;
  }
  await recordObjections(ports, context);
  const approvedActions = isExecutingActions(gate)
    ? (await openRunFiles(ports, context).getGateActions(gate.nodeId)).items
    : undefined;
  // The database has its own copy of the approved actions, so the evidence only matters again for the steps.
  const currentAction = approvedActions && findCurrentAction(approvedActions);
  if (
    currentAction &&
    (isQueuedOrRunning(currentAction) ||
      hasQueuedApprovedActions(approvedActions))
  )
    return { ...gate, actionRecords: approvedActions };
  const { check, otherGates } = await withOtherGates(
    ports,
    context,
    requireUsage(context, await compareEvidence(ports, context)),
  );
  // Evaluate even if people have decided: an action that the policy denies never runs.
  // Under an emergency stop there is no verdict, so nothing is approved or counts toward a daily limit.
  const verdict =
    gate.resolution || observed.stops.blocker
      ? undefined
      : await evaluateGatePolicy(ports, { ...context, check, otherGates });
  const earlyActions = check.kind === 'same' ? check.actionRecords : undefined;
  const ownActions = approvedActions ?? earlyActions;
  const items = ownActions && mergeSharedActionRecords(ownActions, otherGates);
  const needsDiff =
    gate.resolution?.sentBack && run.mountedFiles.has(PREVIOUS_MOUNT);
  const sentBackDiff =
    needsDiff && check.kind === 'same'
      ? await openRunFiles(ports, context).readDiff(check.files)
      : undefined;
  return {
    ...gate,
    check,
    verdict,
    otherGates,
    actionRecords: items,
    sentBackDiff,
  };
}

/** The policy must not decide without a figure that only an outage hides. */
function requireUsage(
  { observed, gate }: GateReconcileContext,
  check: EvidenceCheck,
): EvidenceCheck {
  const problem = observed.usageUnavailable;
  return problem && check.kind === 'same' && !gate.resolution
    ? { kind: 'unreadable', problem }
    : check;
}

/** If the other gates are unreadable, so is this one, because the actions that they share are unknown. */
async function withOtherGates(
  ports: ReconcilerPorts,
  context: GateReconcileContext,
  check: EvidenceCheck,
): Promise<{ check: EvidenceCheck; otherGates: OtherGate[] }> {
  const descriptors = check.kind === 'same' && check.descriptors;
  const proposal = getVerifiedProposal(check);
  if (!descriptors || !proposal) return { check, otherGates: [] };
  try {
    const gate = { nodeId: context.gate.nodeId, proposal, descriptors };
    const otherGates = await readOtherGates(openRunFiles(ports, context), gate);
    return { check, otherGates };
  } catch (error) {
    const problem = stringifyError(error);
    return { check: { kind: 'unreadable', problem }, otherGates: [] };
  }
}

/** Re-read the evidence before resolving a gate, for people and for the policy. */
function canResolveGate(
  observed: ObservedWorkload,
  run: Run,
  gate: ObservedGate,
): boolean {
  return (
    gate.record !== undefined &&
    gate.trusted &&
    isWaiting(gate) &&
    !run.ended &&
    observed.stop === undefined &&
    run.shutdown === undefined &&
    !observed.workload.metadata.deletionTimestamp
  );
}
