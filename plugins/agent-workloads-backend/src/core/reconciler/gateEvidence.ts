import { stringifyError } from '@backstage/errors';
import {
  evidenceDigest,
  evidenceOf,
  type EvidenceCheck,
  type EvidenceReading,
} from '../domain/gate/evidence';
import type { Proposal } from '../domain/contract/proposal';
import { hasUses } from '../domain/portalActions/uses';
import { readUses } from '../execution/readUses';
import { digestOf } from '../domain/digest';
import { doneBeforeOf, MAX_AGO } from '../domain/gate/doneBefore';
import { POLICY } from '../domain/gate/judgeGate';
import type { ObservedGate } from '../domain/gate/observedGates';
import { messageOf } from '../domain/text';
import type { Observed } from '../domain/workload/observed';
import type { Run } from '../domain/run/readWorkflow';
import { placeholderUses, REQUEST_LOST } from '../domain/restore/lostWork';
import { RunFiles } from '../storage/runFiles/RunFiles';
import { readDoneActions } from './earlierAttempts';
import type { ReconcilerPorts } from './ports';

/** A gate, as one pass sees it. */
export interface GateInPass {
  observed: Observed;
  run: Run;
  gate: ObservedGate;
  /** Aborts with the pass. */
  signal: AbortSignal;
}

/** The files of the run that a pass looks at. */
export function filesOf(
  { artifacts, portal, artifactTimeoutMs: timeoutMs }: ReconcilerPorts,
  { observed, run, signal }: Omit<GateInPass, 'gate'>,
): RunFiles {
  const stored = { ...run, bucket: observed.environment?.bucket };
  return new RunFiles(artifacts, stored, { timeoutMs, signal, portal });
}

/** Reads the evidence for a gate that is about to open. */
export async function openingEvidence(
  ports: ReconcilerPorts,
  seen: GateInPass,
): Promise<EvidenceReading> {
  const { observed, run } = seen;
  const { nodeId, node } = seen.gate;
  try {
    const { evidence } = await filesOf(ports, seen).evidenceAt({ nodeId });
    const { proposal } = evidence;
    const digest = evidenceDigest(evidence);
    if (!proposal || 'problem' in proposal) return { digest };
    if (hasUses(proposal.proposal))
      await describeUses(ports, seen, proposal.proposal);
    const { attempt } = observed;
    const known = { digest, proposalDigest: digestOf(proposal.proposal) };
    if (attempt === 1 || attempt - 1 > MAX_AGO) return known;
    const done = await readDoneActions(ports, observed, seen.signal);
    const { actions } = proposal.proposal;
    return { ...known, doneBefore: doneBeforeOf(actions, done, attempt) };
  } catch (error) {
    ports.logger.warn('evidence is not readable', {
      gate: nodeId,
      error: stringifyError(error),
    });
    return {
      problem: `Gate ${
        node?.displayName
      } can't open, because its evidence is not readable: ${messageOf(error)}`,
      fallback: evidenceDigest(evidenceOf(run, nodeId, [])),
    };
  }
}

/** Records what Backstage says about the actions that the portal would run, before anybody sees them, or again after a restore. */
async function describeUses(
  { portal }: ReconcilerPorts,
  { observed, run, gate }: GateInPass,
  proposal: Proposal,
  restoredAt?: string,
): Promise<void> {
  if (!portal) throw new Error('this portal runs no actions');
  const { namespace, name, uid: workloadUid } = observed.workload.metadata;
  const { cluster } = observed;
  const { nodeId } = gate;
  const reading = await readUses(proposal, portal.registry);
  const mustEnd = 'problem' in reading && gate.resolution?.state === 'Approved';
  await portal.work.open(
    { cluster, namespace, name, workloadUid, workflowUid: run.uid, nodeId },
    mustEnd ? { uses: placeholderUses(proposal) } : reading,
    restoredAt,
  );
}

/** After a restore, records the gate again if its row is gone, and the actions that may have started early. */
async function recoverWork(
  ports: ReconcilerPorts,
  place: GateInPass,
  { files, proposal }: { files: RunFiles; proposal: Proposal },
): Promise<void> {
  const { portal } = ports;
  const { cluster, now } = place.observed;
  const { nodeId, record } = place.gate;
  if (!portal || !record) return;
  await portal.restores?.check(cluster);
  const stored = (await files.work()).find(one => one.nodeId === nodeId);
  if (!stored) await describeUses(ports, place, proposal, now.toISOString());
  else if (!stored.restoredAt) return;
  // Without the outcome, so that an approval hides no early action. `attendGate` records the approved ones.
  const { lost = [] } = await files.dossierOf({
    ...record,
    resolution: undefined,
  });
  if (lost.length > 0)
    await portal.work.begin(record, {
      actions: lost,
      by: POLICY,
      isEarly: true,
      approvedAt: record.openedAt,
    });
}

/** Adds what the portal knows besides the evidence. */
async function withPortalFacts(
  ports: ReconcilerPorts,
  place: GateInPass,
  files: RunFiles,
  seen: Pick<Extract<EvidenceCheck, { kind: 'same' }>, 'evidence' | 'files'>,
): Promise<EvidenceCheck> {
  const { proposal } = seen.evidence;
  if (proposal && 'problem' in proposal)
    return { kind: 'invalid', problem: proposal.problem };
  const asked = await files.asked();
  const same = { kind: 'same', ...seen, ...(asked && { asked }) } as const;
  if (!proposal || !hasUses(proposal.proposal)) return same;
  await recoverWork(ports, place, { files, proposal: proposal.proposal });
  const { reading, items } = await files.workAt(place.gate.nodeId);
  return 'problem' in reading
    ? { kind: 'invalid', problem: reading.problem }
    : { ...same, uses: reading.uses, work: items };
}

/** Compares the evidence with that at the gate's opening. */
export async function compareEvidence(
  ports: ReconcilerPorts,
  place: GateInPass,
): Promise<EvidenceCheck> {
  const { observed: o } = place;
  const { nodeId, record, pipelineChanged } = place.gate;
  if (o.specChanged) return { kind: 'changed', what: 'the workload’s spec' };
  if (pipelineChanged)
    return { kind: 'changed', what: 'the steps that the run executes' };
  try {
    if (!record) return { kind: 'changed', what: 'its evidence' };
    const files = filesOf(ports, place);
    const { seen, hasProposal } = await files.seenAt(record);
    if (seen) return await withPortalFacts(ports, place, files, seen);
    if (await files.isRequestLost())
      return { kind: 'invalid', problem: REQUEST_LOST };
    // An older version of the portal could not read some files that are readable now. Nobody changed them.
    if (hasProposal && record.proposalDigest === undefined)
      return {
        kind: 'invalid',
        problem:
          'The portal could not read proposal.json when the gate opened. Run the workload again',
      };
    return ports.artifacts && files.run.bucket === undefined
      ? { kind: 'unreadable', problem: 'the environment names no bucket' }
      : { kind: 'changed', what: 'its evidence' };
  } catch (error) {
    const problem = stringifyError(error);
    ports.logger.warn('evidence is not readable', {
      gate: nodeId,
      error: problem,
    });
    return { kind: 'unreadable', problem };
  }
}
