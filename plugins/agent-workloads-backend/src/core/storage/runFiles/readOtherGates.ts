import type { Proposal, ProposalReading } from '../../domain/contract/proposal';
import {
  mapSharedActionIndexes,
  type OtherGate,
} from '../../domain/gate/sharedActions';
import {
  listGateNodes,
  haveSameProposal,
} from '../../domain/gate/unopenedGates';
import {
  applyActionDescriptors,
  type ActionDescriptors,
} from '../../domain/actions/actionDescriptors';
import type { GateActions } from '../../domain/actions/actionRecords';

/** The part of `RunFiles` that this needs. That class imports this file. */
interface GateFiles {
  run: Parameters<typeof listGateNodes>[0] &
    Parameters<typeof haveSameProposal>[0];
  readProposal(nodeId: string): Promise<ProposalReading | undefined>;
  listGateActions(): Promise<GateActions[]>;
}

/** Reads the other gates of a run that show some of the same actions with `use`. Rejects if S3 is unavailable. */
export async function readOtherGates(
  files: GateFiles,
  gate: { nodeId: string; proposal: Proposal; descriptors: ActionDescriptors },
): Promise<OtherGate[]> {
  const gateNodes = listGateNodes(files.run).filter(
    ({ id }) => id !== gate.nodeId,
  );
  if (gateNodes.length === 0) return [];
  const gateActions = await files.listGateActions();
  const others: OtherGate[] = [];
  for (const { id: nodeId, displayName: name, phase } of gateNodes) {
    const stored = gateActions.find(other => other.nodeId === nodeId);
    const reading = haveSameProposal(files.run, gate.nodeId, nodeId)
      ? gate
      : phase !== 'NotStarted' && (await files.readProposal(nodeId));
    if (!reading || 'problem' in reading) continue;
    const indexes = mapSharedActionIndexes(gate.proposal, reading.proposal);
    if (indexes.size === 0) continue;
    const descriptors =
      stored && 'uses' in stored.descriptorResult
        ? stored.descriptorResult.uses
        : gate.descriptors;
    const proposal = applyActionDescriptors(reading.proposal, descriptors);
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
