import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useUserEntityRef } from '../../shared/hooks/usePeople';
import type { EvaluatedAction } from '../proposal/proposal';
import { getDraftKey, deleteDraft } from './draftStorage';
import { findLastApproval } from './selection';
import { useDecide } from './useDecide';
import { useDraft } from './useDraft';

export type Decision = ReturnType<typeof useDecision>;

/** The user's decision at a gate, from its draft until it is saved. Both cards share it. */
export function useDecision(
  workload: WorkloadDetail,
  gate: GateView,
  actions: readonly EvaluatedAction[],
) {
  const me = useUserEntityRef();
  const name = me && getDraftKey(me, workload, gate);
  const decide = useDecide(gate, () => name && deleteDraft(name));
  const last = findLastApproval(gate.decisions);
  const currentDecision = gate.outcome?.sentBack ? gate.outcome : last;
  const sent = decide.data;
  const isRecorded = gate.decisions.some(({ id }) => id === sent?.id);
  const draft = useDraft(
    gate.viewer.mayDecide ? name : undefined,
    // Use the submitted decision until the gate has reloaded with it.
    (sent && !isRecorded ? sent : currentDecision)?.selection,
    actions,
  );
  // Somebody may approve again after another approver changed the selection.
  const saved = isRecorded && gate.viewer.mayDecide ? undefined : sent;
  const mayDecide = gate.state === 'Waiting' && gate.viewer.mayDecide && !saved;
  return { ...draft, me, name, actions, decide, last, saved, mayDecide };
}
