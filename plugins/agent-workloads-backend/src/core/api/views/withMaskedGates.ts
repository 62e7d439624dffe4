import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { hasLoopItem } from '../../domain/run/masking/loopItems';
import type { ViewServices } from './services';
import { getGateMasks } from '../read/getAttemptMask';
import { maskGate } from '../masking/maskGate';
import type { AttemptSnapshot } from '../read/AttemptReader';

/** Masks the gates of a connected run. Its mask takes the whole graph, so it is read only if a gate can have a value. */
export async function withMaskedGates(
  services: ViewServices,
  detail: WorkloadDetail,
  loadAttempt: () => Promise<AttemptSnapshot>,
): Promise<WorkloadDetail> {
  const { connection, gateHistory } = detail;
  if (!connection || !gateHistory.some(hasValues)) return detail;
  const getMasks = await getGateMasks(services, await loadAttempt());
  return {
    ...detail,
    gateHistory: gateHistory.map(gate => maskGate(gate, getMasks(gate.nodeId))),
  };
}

function hasValues(gate: GateView): boolean {
  const { name, title, reason, problem, revision, decisions, outcome } = gate;
  const texts = [name, title, reason, problem, ...(revision?.changes ?? [])];
  return (
    hasLoopItem(texts.join(' ')) ||
    [outcome, ...decisions].some(decision => decision?.selection?.answers)
  );
}
