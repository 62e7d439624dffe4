import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { hasLoopItem } from '../../domain/run/masking/loopItems';
import type { ViewServices } from './services';
import { getGateMasks } from '../read/getAttemptMask';
import { maskGate } from '../masking/maskGate';
import type { CallContext, Caller } from '../callers/CallerResolver';
import type { WorkloadRef } from '../permissions/resource';
import { loadAttempt } from '../read/loadAttempt';

/** Masks the gates of a connected run. Its mask takes the whole graph, so it is read only if a gate can have a value. */
export async function withMaskedGates(
  context: CallContext<ViewServices>,
  detail: WorkloadDetail,
  { cluster, namespace, name }: WorkloadRef,
  { readable }: Pick<Caller, 'readable'>,
): Promise<WorkloadDetail> {
  const { connection, gateHistory, uid, attempt } = detail;
  if (!connection || !gateHistory.some(hasValues)) return detail;
  const ref = { cluster, namespace, name, uid, attempt };
  const getMasks = await getGateMasks(
    context,
    await loadAttempt(context, ref, readable),
  );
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
