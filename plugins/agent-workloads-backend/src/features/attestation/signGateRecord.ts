import {
  ConflictError,
  NotFoundError,
  ServiceUnavailableError,
} from '@backstage/errors';
import type {
  SignedRecord,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  type AttemptRef,
  getReadableAttempt,
  getRunFiles,
  type ReadOptions,
} from '../../core/api/artifacts/readArtifacts';
import { showGateValues } from '../../core/api/artifacts/showGateValues';
import { findRevocation } from '../../core/api/views/findRevocation';
import { getAttemptMask } from '../../core/api/read/getAttemptMask';
import type { AttemptSnapshot } from '../../core/api/read/AttemptReader';
import {
  hasQueuedApprovedActions,
  listStartedEarlyActions,
  POLICY_ACTOR,
} from '../../core/domain/actions/actionRecords';
import { listUpstreamNodes } from '../../core/domain/gate/evidence';
import {
  getSuppliedAnswers,
  parseNodeMessage,
  type RecordedResolution,
} from '../../core/domain/gate/resolution';
import { toKubeTimestamp } from '../../core/domain/time';
import type { RunFiles } from '../../core/storage/runFiles/RunFiles';
import type { AttestationServices } from './services';
import { buildGateStatement, type Subject } from './buildGateStatement';
import { hashFiles } from './hashFiles';
import {
  verifyGateEvidence,
  type VerifiedGateEvidence,
} from './verifyGateEvidence';
import type { Signer } from './Signer';

/** For callers who may read the workload and its artifacts. Throws a ConflictError unless the whole record can be verified. */
export async function signGateRecord(
  services: AttestationServices,
  signer: Signer | undefined,
  ref: AttemptRef & { nodeId: string },
  { credentials, signal }: ReadOptions,
): Promise<SignedRecord> {
  const context = { ...services, credentials, signal };
  const snapshot = await getReadableAttempt(context, ref);
  if (!signer)
    throw new ServiceUnavailableError(
      'No signing key is configured. Set agentWorkloads.signing in app-config',
    );
  const { gate, resolution } = getClosedGate(snapshot, ref);
  const stored = getRunFiles(context, snapshot);
  const verified = await verifyAndHashEvidence(stored, snapshot, gate, signal);
  const results = await stored.readResults([gate]);
  const { items: own } = await stored.getGateActions(gate.nodeId);
  const { actionRecords: items = own } = await stored.loadDossier(gate);
  const early = listStartedEarlyActions(items).map(({ action }) => action.id);
  if (!resolution && hasQueuedApprovedActions(own))
    throw new ConflictError(
      "Can't sign the record of this gate, because it is marked as cancelled, but its actions were approved",
    );
  const nodes = Object.fromEntries(
    snapshot.view.nodes.map(node => [node.id, node]),
  );
  const { cluster, namespace, name } = snapshot.resource;
  const stop = snapshot.stopRequest();
  const { policy } = gate;
  const values = stored.run.kind.usesConnection
    ? showGateValues(
        snapshot,
        gate.nodeId,
        await getAttemptMask(services, snapshot),
        verified.evidence?.values,
      )
    : undefined;
  return signer.sign(
    buildGateStatement({
      workload: { cluster, namespace, name, uid: snapshot.workloadUid },
      gate,
      resolution,
      stop:
        stop?.attempt === gate.attempt
          ? { by: stop.by, at: stop.at }
          : undefined,
      revocation:
        resolution?.state === 'Approved'
          ? await findRevocation(context, snapshot)
          : undefined,
      ...verified,
      actionRecords: items,
      reported: {
        at: toKubeTimestamp(services.clock.now()),
        runFinishedAt: snapshot.view.finishedAt,
        authors: snapshot.authors?.length ? snapshot.authors : undefined,
        policy: policy && {
          engine: policy.engine,
          revision: policy.revision,
          verdict: policy.verdict,
        },
        cancellationReason:
          gate.state === 'Cancelled' ? gate.reason : undefined,
        bypassReason: gate.state === 'Bypassed' ? gate.reason : undefined,
        external: snapshot.external && {
          workflowName: snapshot.external.name,
          creator: snapshot.external.creator,
        },
        values,
        evidenceProblem: verified.evidenceProblem,
        results: results
          .filter(
            ({ nodeId }) =>
              nodeId === gate.nodeId ||
              listUpstreamNodes({ nodes }, nodeId).has(gate.nodeId),
          )
          .map(({ result, ...step }) => ({ ...step, ...result })),
        ...(early.length > 0 && { early }),
      },
    }),
  );
}

async function verifyAndHashEvidence(
  stored: RunFiles,
  snapshot: AttemptSnapshot,
  gate: WorkloadGate,
  signal: AbortSignal,
): Promise<VerifiedGateEvidence & { files: Subject[] }> {
  const { store } = stored;
  const source = { files: stored, attempt: snapshot, gate };
  const verified = await verifyGateEvidence(source);
  if (!verified.evidence) return { ...verified, files: [] };
  const { bucket, prefix = '' } = snapshot.files ?? {};
  const from = { store, bucket, prefix, signal };
  const { files, hasRead } = await hashFiles(verified.evidence, from);
  // A file may have been replaced before the backend read it.
  return {
    ...(hasRead ? await verifyGateEvidence(source) : verified),
    files,
  };
}

/** Throws unless the backend sealed the outcome or the run confirms it, and no part of the record was tampered with. */
function getClosedGate(
  snapshot: AttemptSnapshot,
  { nodeId, attempt }: { nodeId: string; attempt: number },
): { gate: WorkloadGate; resolution?: RecordedResolution } {
  const found = snapshot
    .gates()
    .find(({ gate }) => gate.nodeId === nodeId && gate.attempt === attempt);
  if (!found)
    throw new NotFoundError(
      `The attempt ${attempt} of ${snapshot.resource.name} has no gate ${nodeId}`,
    );
  const { gate: stored, trusted: gate } = found;
  const refuse = (reason: string) =>
    new ConflictError(`Can't sign the record of this gate, because ${reason}`);
  if (stored.state === 'Waiting')
    throw refuse('it still waits. Try again when it is decided');
  const { decisions = [], resolution } = gate ?? {};
  const voters = new Set([POLICY_ACTOR, ...decisions.map(({ by }) => by)]);
  const isIntact =
    decisions.length === (stored.decisions ?? []).length &&
    Boolean(resolution) === Boolean(stored.resolution) &&
    resolution?.by.every(by => voters.has(by)) !== false;
  if (!gate || !isIntact)
    throw refuse(
      'the record was changed outside Backstage, or its integrity key was removed',
    );
  if (stored.state === 'Cancelled' && !resolution) {
    if (hasEndedAt(snapshot, nodeId)) return { gate };
    throw refuse("it is marked as cancelled, but its run hasn't ended there");
  }
  if (
    stored.state === 'Bypassed' &&
    !resolution &&
    snapshot.kind?.allowsArgoCommands
  ) {
    // This state has no seal either, so the run must confirm it.
    const node = snapshot.view.nodes.find(({ id }) => id === nodeId);
    if (node && node.phase !== 'Waiting' && !parseNodeMessage(node.message))
      return { gate };
    throw refuse("it is marked as bypassed, but its run doesn't confirm that");
  }
  const state =
    resolution && getSuppliedAnswers(gate, resolution)
      ? 'Answered'
      : resolution?.state;
  if (state !== stored.state)
    throw refuse(
      `neither people nor the policy decided there: ${
        stored.reason ?? stored.state
      }`,
    );
  return { gate, resolution };
}

/** A cancellation has no seal, so the run must confirm that it never passed the gate. */
function hasEndedAt({ view }: AttemptSnapshot, nodeId: string): boolean {
  const phase = view.nodes.find(({ id }) => id === nodeId)?.phase;
  if (phase === 'Succeeded') return false;
  return phase === 'Failed' || view.archived || view.finishedAt !== undefined;
}
