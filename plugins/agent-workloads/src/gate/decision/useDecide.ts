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

/** Sends the user's decision at a gate. Only for the gate's own page: the backend makes rules from these decisions. */
export function useDecide<W extends DecisionType = Vote>(
  gate: Pick<GateView, 'nodeId' | 'evidenceDigest'>,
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
  const { nodeId, evidenceDigest } = gate;
  return useServerMutation(async (api, input) => {
    try {
      if (input.decision === 'approve') await beforeApprove?.();
      const body = { ...input, evidenceDigest, onPage: true };
      const idempotencyKey = newIdempotencyKey();
      const { id } = await api.decide(ref, nodeId, body, { idempotencyKey });
      onSaved?.();

      return { ...input, id };
    } finally {
      // Otherwise a new gate would hide the result of the decision.
      setGateInUrl(nodeId);
      invalidate();
    }
  });
}
