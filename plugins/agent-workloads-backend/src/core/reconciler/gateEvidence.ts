import { stringifyError } from '@backstage/errors';
import {
  computeEvidenceDigest,
  buildEvidence,
  type EvidenceCheck,
  type EvidenceReadResult,
} from '../domain/gate/evidence';
import type { Proposal } from '../domain/contract/proposal';
import { hasBackendActions } from '../domain/actions/actionDescriptors';
import { resolveActionDescriptors } from '../execution/resolveActionDescriptors';
import { computeDigest } from '../domain/digest';
import { encodeDoneBefore, MAX_ATTEMPTS_AGO } from '../domain/gate/doneBefore';
import { POLICY_ACTOR } from '../domain/gate/evaluateGate';
import type { ObservedGate } from '../domain/gate/observedGates';
import { getErrorMessage } from '../domain/text';
import type { ObservedWorkload } from '../domain/workload/observed';
import type { Run } from '../domain/run/readWorkflow';
import {
  buildPlaceholderDescriptors,
  REQUEST_LOST_MESSAGE,
} from '../domain/restore/lostActions';
import { RunFiles } from '../storage/runFiles/RunFiles';
import { readPriorActions } from './earlierAttempts';
import type { ReconcilerPorts } from './ports';

/** A gate as one reconcile observes it. */
export interface GateReconcileContext {
  observed: ObservedWorkload;
  run: Run;
  gate: ObservedGate;
  /** Aborts when the reconcile is aborted. */
  signal: AbortSignal;
}

/** Opens the files of the run that is being reconciled. */
export function openRunFiles(
  { artifacts, execution, artifactTimeoutMs: timeoutMs }: ReconcilerPorts,
  { observed, run, signal }: Omit<GateReconcileContext, 'gate'>,
): RunFiles {
  const stored = { ...run, bucket: observed.environment?.bucket };
  return new RunFiles(artifacts, stored, { timeoutMs, signal, execution });
}

/** Reads the evidence for a gate that is about to open. */
export async function readOpeningEvidence(
  ports: ReconcilerPorts,
  context: GateReconcileContext,
): Promise<EvidenceReadResult> {
  const { observed, run } = context;
  const { nodeId, node } = context.gate;
  try {
    const { evidence } = await openRunFiles(ports, context).readEvidence({
      nodeId,
    });
    const { proposal } = evidence;
    const digest = computeEvidenceDigest(evidence);
    if (!proposal || 'problem' in proposal) return { digest };
    if (hasBackendActions(proposal.proposal))
      await recordActionDescriptors(ports, context, proposal.proposal);
    const { attempt } = observed;
    const digests = {
      digest,
      proposalDigest: computeDigest(proposal.proposal),
    };
    if (attempt === 1 || attempt - 1 > MAX_ATTEMPTS_AGO) return digests;
    const done = await readPriorActions(ports, observed, context.signal);
    const { actions } = proposal.proposal;
    return { ...digests, doneBefore: encodeDoneBefore(actions, done, attempt) };
  } catch (error) {
    ports.logger.warn('Failed to read gate evidence', {
      gate: nodeId,
      error: stringifyError(error),
    });
    return {
      problem: `Gate ${
        node?.displayName
      } can't open, because its evidence is not readable: ${getErrorMessage(
        error,
      )}`,
      fallback: computeEvidenceDigest(buildEvidence(run, nodeId, [])),
    };
  }
}

/**
 * Stores the registry's descriptors of the actions that the backend would run: before anyone sees the gate, and again
 * after a restore.
 */
async function recordActionDescriptors(
  { execution }: ReconcilerPorts,
  { observed, run, gate }: GateReconcileContext,
  proposal: Proposal,
  restoredAt?: string,
): Promise<void> {
  const { namespace, name, uid: workloadUid } = observed.workload.metadata;
  const { cluster } = observed;
  const { nodeId } = gate;
  const descriptorResult = await resolveActionDescriptors(
    proposal,
    execution.registry,
  );
  const mustEnd =
    'problem' in descriptorResult && gate.resolution?.state === 'Approved';
  await execution.actionStore.registerGate(
    { cluster, namespace, name, workloadUid, workflowUid: run.uid, nodeId },
    mustEnd
      ? { uses: buildPlaceholderDescriptors(proposal) }
      : descriptorResult,
    restoredAt,
  );
}

/** After a restore, records the gate again if its row is gone, and the actions that may have started early. */
async function recoverGateActions(
  ports: ReconcilerPorts,
  context: GateReconcileContext,
  { files, proposal }: { files: RunFiles; proposal: Proposal },
): Promise<void> {
  const { execution } = ports;
  const { cluster, now } = context.observed;
  const { nodeId, record } = context.gate;
  if (!record) return;
  await execution.restores.detectRestore(cluster);
  const stored = (await files.listGateActions()).find(
    gateActions => gateActions.nodeId === nodeId,
  );
  if (!stored)
    await recordActionDescriptors(ports, context, proposal, now.toISOString());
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

/** Adds the gate's state from the database to the verified evidence. */
async function withStoredGateState(
  ports: ReconcilerPorts,
  context: GateReconcileContext,
  files: RunFiles,
  verified: Pick<
    Extract<EvidenceCheck, { kind: 'same' }>,
    'evidence' | 'files'
  >,
): Promise<EvidenceCheck> {
  const { proposal } = verified.evidence;
  if (proposal && 'problem' in proposal)
    return { kind: 'invalid', problem: proposal.problem };
  const requestOutputs = await files.getRequestOutputs();
  const same = {
    kind: 'same',
    ...verified,
    ...(requestOutputs && { requestOutputs }),
  } as const;
  if (!proposal || !hasBackendActions(proposal.proposal)) return same;
  await recoverGateActions(ports, context, {
    files,
    proposal: proposal.proposal,
  });
  const { descriptorResult, items } = await files.getGateActions(
    context.gate.nodeId,
  );
  return 'problem' in descriptorResult
    ? { kind: 'invalid', problem: descriptorResult.problem }
    : { ...same, descriptors: descriptorResult.uses, actionRecords: items };
}

/** Compares the evidence with that at the gate's opening. */
export async function compareEvidence(
  ports: ReconcilerPorts,
  context: GateReconcileContext,
): Promise<EvidenceCheck> {
  const { observed } = context;
  const { nodeId, record, pipelineChanged } = context.gate;
  if (observed.specChanged)
    return { kind: 'changed', what: 'the workload’s spec' };
  if (pipelineChanged)
    return { kind: 'changed', what: 'the steps that the run executes' };
  try {
    if (!record) return { kind: 'changed', what: 'its evidence' };
    const files = openRunFiles(ports, context);
    const { verified, hasProposal } = await files.readVerifiedEvidence(record);
    if (verified)
      return await withStoredGateState(ports, context, files, verified);
    if (await files.isRequestLost())
      return { kind: 'invalid', problem: REQUEST_LOST_MESSAGE };
    // An older backend version could not read some files that are readable now. They were not modified.
    if (hasProposal && record.proposalDigest === undefined)
      return {
        kind: 'invalid',
        problem:
          "proposal.json couldn't be read when the gate opened. Run the workload again",
      };
    return ports.artifacts && files.run.bucket === undefined
      ? { kind: 'unreadable', problem: 'the environment names no bucket' }
      : { kind: 'changed', what: 'its evidence' };
  } catch (error) {
    const problem = stringifyError(error);
    ports.logger.warn('Failed to read gate evidence', {
      gate: nodeId,
      error: problem,
    });
    return { kind: 'unreadable', problem };
  }
}
