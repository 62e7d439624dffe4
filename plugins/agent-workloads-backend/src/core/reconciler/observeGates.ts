import { stringifyError } from '@backstage/errors';
import type { ReconcilerPorts } from './ports';
import type { ObservedWorkload } from '../domain/workload/observed';
import {
  type ObservedGate,
  isNodeRunning,
  isOpenGate,
  type OpeningGate,
  type OpenGate,
} from '../domain/gate/gateStates';
import { mapGates, openRunFiles, type RunContext } from './runContext';
import {
  findCurrentAction,
  isQueuedOrRunning,
  hasQueuedApprovedActions,
} from '../domain/actions/actionRecords';
import {
  type EvidenceReadResult,
  computeEvidenceDigest,
  type EvidenceCheck,
  buildEvidence,
} from '../domain/gate/evidence';
import { computeDigest } from '../domain/digest';
import { encodeDoneBefore } from '../domain/gate/doneBefore';
import { readPriorActions } from './earlierAttempts';
import { REQUEST_LOST_MESSAGE } from '../domain/gate/restore/lostActions';
import { findBoundFileProblem } from '../storage/runFiles/boundFiles';
import { getErrorMessage } from '../domain/text';
import { isInExitHandler } from '../domain/argo/nodes/locateNode';
import { describeConnectionChange } from '../domain/run/runKind';
import { findCopiesToStore } from '../domain/workload/gates/findCopiesToStore';
import { askAgainIfChanged } from './askAgainIfChanged';
import { describeReadOnly } from '../domain/pipeline/connected/readOnly';

const STOPPED_IN_BACKSTAGE: EvidenceCheck = {
  kind: 'invalid',
  problem:
    'The run was stopped, and its exit handler waits here. Terminate the run, or continue the handler with argo resume',
};

/** Reads the evidence of the gates that may open or end in this reconcile. */
export function observeGates(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
  signal: AbortSignal,
): Promise<ObservedGate[]> {
  const { patch, problem } = findCopiesToStore(observed) ?? {};
  return mapGates(observed, signal, async (gate, context) => {
    const needsCopies = isNodeRunning(gate) && !isEndingEarly(context);
    if (gate.state === 'opening') {
      if (needsCopies && patch) return gate;
      const evidence =
        needsCopies && problem
          ? toOpeningProblem(ports, context, gate, new Error(problem))
          : await readOpeningEvidence(ports, context, gate);
      return { ...gate, evidence };
    }
    if (!isOpenGate(gate)) return gate;
    if (needsCopies && problem)
      return { ...gate, check: { kind: 'invalid', problem } };
    if (outlastsStop(context, gate)) {
      if (observed.stop) return { ...gate, check: STOPPED_IN_BACKSTAGE };
    } else if (isEndingEarly(context)) return gate;
    if (gate.state !== 'executing')
      return askAgainIfChanged(context, {
        ...gate,
        check: await compareEvidence(ports, context, gate),
      });
    const { items } = await openRunFiles(ports, context).getGateActions(
      gate.nodeId,
    );
    const current = findCurrentAction(items);
    // The database has its own copy of the approved actions, so the evidence only matters again for the steps.
    const isBusy =
      current &&
      (isQueuedOrRunning(current) || hasQueuedApprovedActions(items));
    const check = isBusy
      ? undefined
      : await compareEvidence(ports, context, gate);
    return { ...gate, actionRecords: items, check };
  });
}

/** True if no gate of the run can be approved or resumed any more. */
export function isEndingEarly({ observed, run }: RunContext): boolean {
  return Boolean(
    run.ended ||
    run.shutdown ||
    observed.stop ||
    observed.workload.metadata.deletionTimestamp,
  );
}

/** A team's exit handler can have a gate, for example before a teardown. */
function outlastsStop({ observed, run }: RunContext, gate: OpenGate): boolean {
  return (
    observed.kind.allowsArgoCommands &&
    run.shutdown === 'Stop' &&
    !run.ended &&
    isInExitHandler(gate.node)
  );
}

async function readOpeningEvidence(
  ports: ReconcilerPorts,
  context: RunContext,
  gate: OpeningGate,
): Promise<EvidenceReadResult> {
  const { observed, signal } = context;
  const change = describeConnectionChange(observed);
  if (change) return toOpeningProblem(ports, context, gate, new Error(change));
  try {
    const { nodeId } = gate;
    const files = openRunFiles(ports, context);
    const current = await files.readEvidence({ nodeId });
    const { evidence } = current;
    const digest = computeEvidenceDigest(evidence);
    const requestOutputs = await files.getRequestOutputs();
    const check: EvidenceCheck = { kind: 'same', ...current, requestOutputs };
    if (!evidence.proposal) return { digest, check };
    if ('problem' in evidence.proposal)
      return { digest, invalid: await files.explainInvalidProposal(nodeId) };
    const { proposal } = evidence.proposal;
    const { attempt } = observed;
    const read = {
      digest,
      check,
      proposal,
      proposalDigest: computeDigest(proposal),
      invalid: await findBoundFileProblem(files, nodeId, proposal, signal),
    };
    const prior = await readPriorActions(ports, observed, signal);
    if (!prior) return read;
    return {
      ...read,
      doneBefore: encodeDoneBefore(proposal.actions, prior, attempt),
    };
  } catch (error) {
    return toOpeningProblem(ports, context, gate, error);
  }
}

/** Compares the evidence with that at the gate's opening. */
async function compareEvidence(
  ports: ReconcilerPorts,
  context: RunContext,
  gate: OpenGate,
): Promise<EvidenceCheck> {
  const { record, pipelineChanged } = gate;
  const { kind, connection, settings } = context.observed;
  const change =
    describeConnectionChange(context.observed) ??
    describeReadOnly(
      connection,
      context.run.isAwaitingStart ? 'start' : 'decide',
    );
  // An invalid proposal can end its gate, so an agent's run waits as it does for S3.
  if (change)
    return {
      kind: kind.hasProposals ? 'unreadable' : 'invalid',
      problem: change,
    };
  const unknownRequester =
    connection?.unknownRequester ?? settings.unknownRequester;
  // Such a run can't be kept from starting.
  if (!context.observed.kind.isLaunched && unknownRequester === 'refuse')
    return {
      kind: 'invalid',
      problem:
        'The run started outside Backstage, and unknownRequester is refuse. An administrator can change that for this namespace in app-config',
    };
  if (context.observed.specChanged)
    return { kind: 'changed', what: 'the workload’s spec' };
  if (pipelineChanged)
    return { kind: 'changed', what: 'the steps that the run executes' };
  const cached = ports.cachedEvidence?.get(gate.nodeId);
  if (cached) return cached;
  try {
    const files = openRunFiles(ports, context);
    const { verified, hasProposal } = await files.readVerifiedEvidence(record);
    if (verified) {
      const { proposal } = verified.evidence;
      if (proposal && 'problem' in proposal)
        return { kind: 'invalid', problem: proposal.problem };
      const problem =
        proposal &&
        (await findBoundFileProblem(
          files,
          record.nodeId,
          proposal.proposal,
          context.signal,
        ));
      if (problem) return { kind: 'invalid', problem };
      const requestOutputs = await files.getRequestOutputs();
      return {
        kind: 'same',
        ...verified,
        ...(requestOutputs && { requestOutputs }),
      };
    }
    if (kind.asksAgain) {
      const current = await files.readEvidence(record);
      return { kind: 'changed', what: 'its evidence', current };
    }
    if (await files.isRequestLost())
      return { kind: 'invalid', problem: REQUEST_LOST_MESSAGE };
    // An older backend version could not read some files that are readable now. They were not modified.
    if (hasProposal && record.proposalDigest === undefined)
      return {
        kind: 'invalid',
        problem:
          "proposal.json couldn't be read when the gate opened. Repeat the run",
      };
    return ports.artifacts && files.run.bucket === undefined
      ? { kind: 'unreadable', problem: 'the environment names no bucket' }
      : { kind: 'changed', what: 'its evidence' };
  } catch (error) {
    return toUnreadable(ports, gate, error);
  }
}

/** Logs the error, and keeps the gate from opening. */
export function toOpeningProblem(
  ports: ReconcilerPorts,
  { run }: RunContext,
  gate: OpeningGate,
  error: unknown,
): EvidenceReadResult {
  toUnreadable(ports, gate, error);
  return {
    problem: `Gate ${
      gate.node.displayName
    } can't open, because its evidence is not readable: ${getErrorMessage(
      error,
    )}`,
    fallback: computeEvidenceDigest(buildEvidence(run, gate.nodeId, [])),
  };
}

/** Logs the error, and keeps the gate from being approved. */
export function toUnreadable(
  { logger }: ReconcilerPorts,
  { nodeId }: ObservedGate,
  error: unknown,
): EvidenceCheck {
  const problem = stringifyError(error);
  logger.warn('Failed to read gate evidence', { gate: nodeId, error: problem });
  return { kind: 'unreadable', problem };
}
