import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useMe } from '../../shared/hooks/usePeople';
import type { JudgedAction } from '../proposal/proposal';
import { draftName, dropDraft } from './keptDrafts';
import { lastApproval } from './selection';
import { useDecide } from './useDecide';
import { useDraft } from './useDraft';

export type Decision = ReturnType<typeof useDecision>;

/** The user's decision at a gate, from its draft until it is saved. Both cards share it. */
export function useDecision(
  workload: WorkloadDetail,
  gate: GateView,
  actions: readonly JudgedAction[],
) {
  const me = useMe();
  const name = me && draftName(me, workload, gate);
  const decide = useDecide(gate, () => name && dropDraft(name));
  const last = lastApproval(gate.decisions);
  const standing = gate.outcome?.sentBack ? gate.outcome : last;
  const sent = decide.data;
  const isRecorded = gate.decisions.some(({ id }) => id === sent?.id);
  const draft = useDraft(
    gate.viewer.mayDecide ? name : undefined,
    // The gate has the user's decision a moment later.
    (sent && !isRecorded ? sent : standing)?.selection,
    actions,
  );
  // Somebody may approve again after another approver changed the selection.
  const saved = isRecorded && gate.viewer.mayDecide ? undefined : sent;
  const mayDecide = gate.state === 'Waiting' && gate.viewer.mayDecide && !saved;
  return { ...draft, me, name, actions, decide, last, saved, mayDecide };
}
