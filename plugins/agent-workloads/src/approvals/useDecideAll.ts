import { useApi } from '@backstage/core-plugin-api';
import { agentWorkloadsApiRef } from '../api';
import type { ChosenGate } from './approvable';
import { useInvalidateWorkloads } from '../list/useWorkloads';
import { newIdempotencyKey } from '../shared/idempotencyKey';
import { asError } from '../shared/format/errors';

/** The result of submitting a decision for one gate. */
export type BulkDecisionResult = { name: string; error?: Error };

/**
 * Returns a function that submits a decision for each gate in turn, and reports
 * progress through `onResult`. It returns the gates whose decision was saved.
 */
export function useDecideAll() {
  const api = useApi(agentWorkloadsApiRef);
  const invalidate = useInvalidateWorkloads();
  return async (
    gates: readonly ChosenGate[],
    input: { decision: 'approve' | 'reject'; comment: string },
    onResult: (results: readonly BulkDecisionResult[]) => void,
  ): Promise<ChosenGate[]> => {
    const { decision, comment } = input;
    const results: BulkDecisionResult[] = [];
    for (const { label: name, workload, gate } of gates) {
      const { nodeId, evidenceDigest } = gate;
      const body = { decision, evidenceDigest, ...(comment && { comment }) };
      try {
        const idempotencyKey = newIdempotencyKey();
        await api.decide(workload, nodeId, body, { idempotencyKey });
        results.push({ name });
      } catch (cause) {
        results.push({ name, error: asError(cause) });
      }
      onResult([...results]);
    }
    invalidate();
    return gates.filter((_, index) => !results[index]?.error);
  };
}
