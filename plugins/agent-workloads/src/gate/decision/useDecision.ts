import type {
  GateDossier,
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useUserEntityRef } from '../../shared/hooks/usePeople';
import type { ServerQuery } from '../../shared/hooks/useServerQuery';
import type { EvaluatedAction } from '../proposal/proposal';
import { getDraftKey, deleteDraft } from './draftStorage';
import { findLastApproval } from './selection';
import { useDecide } from './useDecide';
import { useDraft } from './useDraft';
import { useNewerRunCheck } from './useNewerRunCheck';

export type Decision = ReturnType<typeof useDecision>;

/** The user's decision at a gate, from its draft until it is saved. Both cards share it. */
export function useDecision(
  workload: WorkloadDetail,
  gate: GateView,
  actions: readonly EvaluatedAction[],
  dossier: ServerQuery<GateDossier>,
) {
  const me = useUserEntityRef();
  const name = me && getDraftKey(me, workload, gate);
  const newerRuns = useNewerRunCheck(workload, gate, dossier);
  const decide = useDecide(gate, {
    beforeApprove: newerRuns.assertConfirmed,
    onSaved: () => name && deleteDraft(name),
  });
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
  const ownDecisions = gate.decisions.filter(
    ({ by }) => by.toLowerCase() === me?.toLowerCase(),
  );
  // The gate can show that a decision was saved although its request ended with an error.
  const isSavedAnyway =
    !mayDecide &&
    ownDecisions.some(
      ({ decision, comment }) =>
        decision === decide.variables?.decision &&
        comment === decide.variables.comment,
    );
  return {
    ...draft,
    error: isSavedAnyway ? null : decide.error,
    ownDecisions,
    me,
    name,
    actions,
    decide,
    last,
    saved,
    mayDecide,
    newerRuns,
  };
}
