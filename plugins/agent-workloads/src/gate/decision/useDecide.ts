import { useRef } from 'react';
import type {
  DecisionRequest,
  GateView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useInvalidateWorkloads } from '../../list/useWorkloads';
import { useSearchParam } from '../../shared/hooks/useSearchParam';
import { useWorkloadRef } from '../../shared/hooks/useWorkloadRef';
import { newIdempotencyKey } from '../../shared/idempotencyKey';
import {
  type ServerMutation,
  useServerMutation,
} from '../../shared/hooks/useServerQuery';
import type { Vote } from '../gates';

type DecisionType = DecisionRequest['decision'];

/** What the user decides, without the evidence. */
export type DecisionInput<W extends DecisionType = Vote> = Omit<
  DecisionRequest,
  'evidenceDigest' | 'decision' | 'onPage'
> & { decision: W };

/** The user's decision, with its id once the backend has saved it. */
export type DecideMutation<W extends DecisionType = Vote> = ServerMutation<
  DecisionInput<W> & { id: string },
  DecisionInput<W>
>;

/**
 * Sends the user's decision at a gate. A retry of the same decision uses the same idempotency key. So it counts once,
 * even if only the response was lost. Only for the gate's own page: the backend makes rules from these decisions.
 */
export function useDecide<W extends DecisionType = Vote>(
  gate: Pick<
    GateView,
    'nodeId' | 'workflowUid' | 'evidenceDigest' | 'revision'
  >,
  {
    beforeApprove,
    onSaved,
  }: {
    /** The approval isn't sent if this rejects. */
    beforeApprove?(): Promise<void>;
    onSaved?(): void;
  } = {},
): DecideMutation<W> {
  const ref = useWorkloadRef();
  const [, setGateInUrl] = useSearchParam('gate');
  const invalidate = useInvalidateWorkloads();
  const keys = useRef(new Map<string, string>());
  const { nodeId, evidenceDigest, workflowUid, revision } = gate;
  return useServerMutation(async (api, input) => {
    const fingerprint = JSON.stringify([
      workflowUid,
      nodeId,
      revision?.number,
      input,
    ]);
    const idempotencyKey = keys.current.get(fingerprint) ?? newIdempotencyKey();
    keys.current.set(fingerprint, idempotencyKey);
    try {
      if (input.decision === 'approve') await beforeApprove?.();
      const body = { ...input, evidenceDigest, onPage: true };
      const { id } = await api.decide(ref, nodeId, body, { idempotencyKey });
      keys.current.delete(fingerprint);
      onSaved?.();

      return { ...input, id };
    } finally {
      // Otherwise a new gate would hide the result of the decision.
      setGateInUrl(nodeId);
      invalidate();
    }
  });
}
