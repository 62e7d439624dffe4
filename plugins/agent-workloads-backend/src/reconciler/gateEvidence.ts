import { stringifyError } from '@backstage/errors';
import {
  evidenceDigest,
  evidenceOf,
  type EvidenceCheck,
  type EvidenceReading,
} from '../domain/gate/evidence';
import type { Proposal } from '../domain/contract/proposal';
import { hasUses } from '../domain/portalActions/uses';
import { readUses } from '../portalActions/readUses';
import { digestOf } from '../domain/digest';
import { doneBeforeOf, MAX_AGO } from '../domain/gate/doneBefore';
import type { ObservedGate } from '../domain/gate/observedGates';
import { messageOf } from '../domain/text';
import type { Observed } from '../domain/workload/observed';
import type { Run } from '../domain/run/readWorkflow';
import { RunFiles } from '../runFiles/RunFiles';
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

/** Records what Backstage says about the actions that the portal would run, before anybody sees them. */
async function describeUses(
  { portal }: ReconcilerPorts,
  { observed, run, gate }: GateInPass,
  proposal: Proposal,
): Promise<void> {
  if (!portal) throw new Error('this portal runs no actions');
  const { namespace, name, uid: workloadUid } = observed.workload.metadata;
  const { cluster } = observed;
  const { nodeId } = gate;
  await portal.work.open(
    { cluster, namespace, name, workloadUid, workflowUid: run.uid, nodeId },
    await readUses(proposal, portal.registry),
  );
}

/** Adds what the portal knows besides the evidence. */
async function withPortalFacts(
  files: RunFiles,
  nodeId: string,
  seen: Pick<Extract<EvidenceCheck, { kind: 'same' }>, 'evidence' | 'files'>,
): Promise<EvidenceCheck> {
  const { proposal } = seen.evidence;
  if (proposal && 'problem' in proposal)
    return { kind: 'invalid', problem: proposal.problem };
  const asked = await files.asked();
  const same = { kind: 'same', ...seen, ...(asked && { asked }) } as const;
  if (!hasUses(proposal?.proposal)) return same;
  const { reading, items } = await files.workAt(nodeId);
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
    if (seen) return await withPortalFacts(files, nodeId, seen);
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
