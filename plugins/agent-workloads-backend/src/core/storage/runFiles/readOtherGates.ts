import type { Proposal, ProposalReading } from '../../domain/contract/proposal';
import { sharedIndexes, type OtherGate } from '../../domain/gate/sharedActions';
import { gateViews, showSameProposal } from '../../domain/gate/unopenedGates';
import { describedProposal, type Uses } from '../../domain/portalActions/uses';
import type { GateWork } from '../../domain/portalActions/work';

/** The part of `RunFiles` that this needs. That class imports this file. */
interface GateFiles {
  run: Parameters<typeof gateViews>[0] & Parameters<typeof showSameProposal>[0];
  proposalAt(nodeId: string): Promise<ProposalReading | undefined>;
  work(): Promise<GateWork[]>;
}

/** Reads the other gates of a run that show some of the same actions with `use`. Rejects if the object store does not answer. */
export async function readOtherGates(
  files: GateFiles,
  gate: { nodeId: string; proposal: Proposal; uses: Uses },
): Promise<OtherGate[]> {
  const views = gateViews(files.run).filter(({ id }) => id !== gate.nodeId);
  if (views.length === 0) return [];
  const work = await files.work();
  const others: OtherGate[] = [];
  for (const { id: nodeId, displayName: name, phase } of views) {
    const stored = work.find(other => other.nodeId === nodeId);
    const reading = showSameProposal(files.run, gate.nodeId, nodeId)
      ? gate
      : phase !== 'NotStarted' && (await files.proposalAt(nodeId));
    if (!reading || 'problem' in reading) continue;
    const indexes = sharedIndexes(gate.proposal, reading.proposal);
    if (indexes.size === 0) continue;
    const { uses } = stored && 'uses' in stored.reading ? stored.reading : gate;
    const proposal = describedProposal(reading.proposal, uses);
    others.push({
      nodeId,
      name,
      proposal,
      indexes,
      items: stored?.items ?? [],
    });
  }
  return others;
}
